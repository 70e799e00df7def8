package com.example;

import dev.talma.ActorType;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration
class Actors {

  @Bean
  ActorType<Device> device(Alerts alerts) {
    return ActorType.of("device", Device.class, name -> Device.actor(name, alerts))
        .withState(Integer.class)
        .durable();
  }
}
