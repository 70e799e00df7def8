package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorRef;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.junit.TalmaExtension;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class CounterTest {
  @RegisterExtension
  final TalmaExtension talma =
      TalmaExtension.with(test ->
          test.withVirtualTime()
              .withSystem(s -> s.withStore(new MemoryStore()).withTypes(Counter.TYPE)));

  @Test
  void countBeginsAgainAfterADay(TestSystem system) {
    ActorRef<Counter> counter = system.actor(Counter.TYPE, "home");
    assertEquals(1, counter.ask(new Counter.Visit()));
    assertEquals(2, counter.ask(new Counter.Visit()));

    system.advanceThrough(Duration.ofDays(1)); // the test does not wait

    assertEquals(1, counter.ask(new Counter.Visit()));
  }
}
