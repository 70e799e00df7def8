package com.example;

import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.spring.WorkflowRefs;
import dev.talma.workflow.WorkflowType;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration
class Actors {

  @Bean
  ActorType<Device> device(WorkflowRefs<String, Done> alerts) {
    return Device.type(alerts).durable();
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
