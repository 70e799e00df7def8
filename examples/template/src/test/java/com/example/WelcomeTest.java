package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Done;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.TestWorkflows;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class WelcomeTest {
  @Test
  void workflowSurvivesACrashAtEachStep() {
    try (var system =
        TestSystem.create(
            "test",
            test -> test.withVirtualTime().withSystem(s -> s.withStore(new MemoryStore())))) {
      var welcome = TestWorkflows.crashing(Welcome.TYPE).on(system, "ada").start("ada@example.com");
      assertEquals(Done.DONE, TestWorkflows.finish(system, welcome));
      assertEquals(Duration.ofDays(1), system.time().elapsed());
    }
  }
}
