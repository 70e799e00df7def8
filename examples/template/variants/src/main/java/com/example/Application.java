package com.example;

import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.workflow.WorkflowType;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

@SpringBootApplication
public class Application {
  @Bean
  ActorType<Counter> counters() {
    return Counter.TYPE;
  }

  @Bean
  WorkflowType<String, Done> welcomes() {
    return Welcome.TYPE;
  }

  public static void main(String[] args) {
    SpringApplication.run(Application.class, args);
  }
}
