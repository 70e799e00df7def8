package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.store.MemoryStore;
import dev.talma.testkit.Simulation;
import org.junit.jupiter.api.Test;

class FaultsTest {
  @Test
  void visitCountsOnceUnderFaults() {
    Simulation.Scenario visit =
        trial -> {
          trial.start(new MemoryStore(), Counter.TYPE);
          trial.request(s -> s.actor(Counter.TYPE, "home").askOnce("id-1", new Counter.Visit()));
          assertEquals(2, trial.settle().actor(Counter.TYPE, "home").ask(new Counter.Visit()));
        };
    Simulation.defaults().withSeeds(20).check(visit); // try ask in place of askOnce
  }
}
