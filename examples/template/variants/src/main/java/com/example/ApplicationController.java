package com.example;

import dev.talma.Done;
import dev.talma.spring.ActorRefs;
import dev.talma.spring.WorkflowRefs;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class ApplicationController {
  private final ActorRefs<Counter> counters;
  private final WorkflowRefs<String, Done> welcomes;

  ApplicationController(ActorRefs<Counter> counters, WorkflowRefs<String, Done> welcomes) {
    this.counters = counters;
    this.welcomes = welcomes;
  }

  @PostMapping("/visits/{page}")
  int visit(@PathVariable String page) {
    return counters.get(page).ask(new Counter.Visit());
  }

  @PostMapping("/welcomes/{user}")
  void welcome(@PathVariable String user) {
    welcomes.get(user).start(user + "@example.com");
  }
}
