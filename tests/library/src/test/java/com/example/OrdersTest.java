package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Done;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.TestWorkflows;
import dev.talma.testkit.junit.TalmaExtension;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// The test that readers of the tutorial write.
class OrdersTest {
  @RegisterExtension
  final TalmaExtension talma =
      TalmaExtension.with(
          test -> test.withVirtualTime().withSystem(s -> s.withStore(new MemoryStore())));

  @Test
  void orderShipsOnePieceDespiteCrashes(TestSystem system, @TempDir Path warehouse) {
    var tea = system.actor(Stock.TYPE, "tea");
    assertEquals(5, tea.ask(new Stock.Add(5)));

    var orders = TestWorkflows.crashing(new Orders(warehouse).type());
    assertEquals(Done.DONE, TestWorkflows.finish(system, orders.on(system, "1").start("tea")));

    assertEquals(4, tea.ask(new Stock.Add(0)));
    assertEquals(1, warehouse.toFile().list().length);
  }
}
