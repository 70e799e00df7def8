package com.example;

import dev.talma.Done;
import dev.talma.spring.ActorRefs;
import dev.talma.spring.WorkflowRefs;
import java.util.Optional;
import java.util.UUID;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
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
  int visit(@PathVariable String page, @RequestHeader("Idempotency-Key") Optional<String> key) {
    // A client that repeats its request with the same key is counted once.
    String id = key.orElseGet(() -> UUID.randomUUID().toString());
    return counters.get(page).askOnce(id, new Counter.Visit());
  }

  @PostMapping("/welcomes/{user}")
  void welcome(@PathVariable String user) {
    welcomes.get(user).start(user + "@example.com");
  }
}
