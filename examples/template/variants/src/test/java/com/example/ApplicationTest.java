package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Done;
import dev.talma.spring.ActorRefs;
import dev.talma.spring.WorkflowRefs;
import dev.talma.spring.test.TalmaTest;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.TestWorkflows;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

@TalmaTest
class ApplicationTest {
  @Autowired TestSystem system;
  @Autowired ActorRefs<Counter> counters;
  @Autowired WorkflowRefs<String, Done> welcomes;

  @Test
  void countBeginsAgainAfterADay() {
    assertEquals(1, counters.get("home").ask(new Counter.Visit()));
    assertEquals(2, counters.get("home").ask(new Counter.Visit()));
    system.advanceThrough(Duration.ofDays(1)); // the test does not wait
    assertEquals(1, counters.get("home").ask(new Counter.Visit()));
  }

  @Test
  void welcomeTakesADay() {
    var welcome = welcomes.get("ada").start("ada@example.com");
    assertEquals(Done.DONE, TestWorkflows.finish(system, welcome));
    assertEquals(Duration.ofDays(1), system.time().elapsed());
  }
}
