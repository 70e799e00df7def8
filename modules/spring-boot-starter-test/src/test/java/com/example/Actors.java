package com.example;

import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.Supervision;
import dev.talma.spring.WorkflowRefs;
import dev.talma.workflow.WorkflowType;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration
class Actors {

  @Bean
  ActorType<Device> device(WorkflowRefs<String, Done> alerts) {
    return ActorType.of(
            "device",
            Device.class,
            name -> Device.actor(name, alerts).supervised(Supervision.resume()))
        .withState(Integer.class)
        .durable();
  }

  @Bean
  WorkflowType<String, Done> alert(Alerts alerts) {
    return WorkflowType.resilient(
        "alert",
        String.class,
        Done.class,
        (text, flow) -> {
          flow.run("send", key -> alerts.send(key, text));
          return Done.DONE;
        });
  }
}
