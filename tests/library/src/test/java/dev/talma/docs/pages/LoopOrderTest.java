package dev.talma.docs.pages;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Done;
import dev.talma.store.Rehearsal;
import dev.talma.store.Stores;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the loop of `docs/reference/deploys.md`. A sorted loop stands for the order of a `HashMap` in another JVM.
class LoopOrderTest {
  enum Warehouse {
    NORTH,
    SOUTH,
    EAST
  }

  record Line(String item, Warehouse warehouse) {}

  record Order(List<Line> lines) {}

  record Paid() {}

  private static final Order ORDER =
      new Order(List.of(new Line("tea", Warehouse.SOUTH), new Line("rice", Warehouse.NORTH)));

  private static final List<String> NAMES = List.of("paid", "cancelled");

  private final List<String> effects = new CopyOnWriteArrayList<>();

  private static WorkflowType<Order, Done> orders(BiConsumer<Order, Workflow> loop) {
    return WorkflowType.resilient(
            "order",
            Order.class,
            Done.class,
            (order, flow) -> {
              loop.accept(order, flow);
              Paid _ = flow.receive(Paid.class);
              return Done.DONE;
            })
        .withMessages(Paid.class);
  }

  private void reserve(Warehouse warehouse, Workflow flow) {
    String subject = flow.name() + " " + warehouse;
    flow.run(
        "reserve in " + warehouse,
        _ -> effects.add("reserve " + subject),
        StepOptions.undo((_, _) -> effects.add("release " + subject)));
  }

  private void sorted(Order order, Workflow flow) {
    SortedMap<Warehouse, List<Line>> groups =
        order.lines().stream().collect(groupingBy(Line::warehouse, TreeMap::new, toList()));
    for (Warehouse warehouse : groups.keySet()) {
      reserve(warehouse, flow); // a step with the name "reserve in " + warehouse
    }
  }

  private void inOrder(Order order, Workflow flow) {
    Map<Warehouse, List<Line>> groups = order.lines().stream().collect(groupingBy(Line::warehouse));
    for (Warehouse warehouse : flow.inOrder(groups.keySet(), it -> "reserve in " + it)) {
      reserve(warehouse, flow); // a step with the name "reserve in " + warehouse
    }
  }

  @Test
  @Tag("WF-45")
  void errorNamesTheOrderOfALoopAndInOrderRepairsIt(@TempDir Path folder) {
    Path file = folder.resolve("shop.db");
    try (var deploys = new Deploys(() -> Stores.sqlite(file))) {
      var first =
          orders((order, flow) -> order.lines().forEach(it -> reserve(it.warehouse(), flow)));
      var system = deploys.deploy(first.actors());
      NAMES.forEach(name -> first.on(deploys.system(), name).start(ORDER));
      system.settle();

      var second = orders(this::sorted);
      String report = Rehearsal.of(file, second.actors()).run().toString();
      assertTrue(report.contains("a HashMap with enum keys"), report);
      var longer = orders((_, flow) -> reserve(Warehouse.EAST, flow));
      report = Rehearsal.of(file, longer.actors()).run().toString();
      assertTrue(report.contains("Put the change behind flow.changed"), report);
      assertFalse(report.contains("HashMap"), report);

      system = deploys.deploy(second.actors());
      second.on(system, "paid").deliver("paid", new Paid());
      second.on(system, "cancelled").cancel();
      system.settle();
      for (String name : NAMES) {
        WorkflowStatus status = second.on(system, name).status();
        assertEquals(Phase.STUCK, status.phase());
        assertTrue(status.detail().contains("a HashMap with enum keys"), status::toString);
        assertTrue(status.detail().contains("flow.inOrder"), status::toString);
        assertTrue(status.detail().endsWith("behind flow.changed"), status::toString);
      }

      effects.clear();
      var third = orders(this::inOrder);
      system = deploys.deploy(third.actors());
      system.settle();
      system.advance(Duration.ofMinutes(1)); // a stuck workflow tries the new code by itself
      system.advanceThrough(Duration.ofSeconds(10)); // its reminder can be so late
      assertEquals(Phase.DONE, third.on(system, "paid").status().phase());
      assertEquals(Phase.CANCELLED, third.on(system, "cancelled").status().phase());
      assertEquals(List.of("release cancelled NORTH", "release cancelled SOUTH"), effects);
    }
  }
}
