package dev.talma.benchmarks.durable;

import static dev.talma.benchmarks.durable.DurableProbe.print;

import dev.talma.ActorSystem;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/// Measures parents that wait in `flow.all` while their children end one by one. A parent is stopped
/// after each child, so that it has to be loaded again, as if minutes had passed.
///
/// Ten parents of 1,000 children take turns with one of 10,000. Prints `sample METRIC N` for `small`
/// and `large` (milliseconds for each child), and for their ratio `growth`.
public final class ChildrenProbe {
  private static final int SMALL = 1_000;
  private static final int LARGE = 10_000;
  private static final int TURN = 100;
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private static final WorkflowType<Integer, Integer> INVOICE =
      WorkflowType.resilient(
              "invoice", Integer.class, Integer.class, (_, flow) -> flow.receive(Integer.class))
          .withMessages(Integer.class);

  private static final WorkflowType<Integer, Integer> BILLING =
      WorkflowType.resilient(
          "billing",
          Integer.class,
          Integer.class,
          (size, flow) ->
              flow.all(
                      IntStream.range(0, size)
                          .mapToObj(i ->
                              flow.child(
                                  INVOICE, flow.name() + "-" + i, i, StepOptions.independent()))
                          .toList())
                  .size());

  private ChildrenProbe() {}

  /// Runs the measurement.
  ///
  /// @param args are ignored
  public static void main(String... args) throws Exception {
    try (var database = new PostgresDatabase();
        var system =
            ActorSystem.create(
                "children",
                s ->
                    s.withStore(database.store())
                        .withAskTimeout(PATIENCE)
                        .withTypes(INVOICE.actors(), BILLING.actors()))) {
      var _ = BILLING.on(system, "large").start(LARGE);
      for (int i = 0; i < LARGE / SMALL; i++) {
        var _ = BILLING.on(system, "small" + i).start(SMALL);
      }
      while (BILLING.on(system, "large").status().phase() != Phase.WAITING) {
        LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
      }
      TalmaWorkflows.awaitNoActors(system);
      database.analyze();
      long small = 0;
      long large = 0;
      for (int first = 0; first < LARGE; first += TURN) {
        small += pay(system, "small" + first / SMALL, first % SMALL, SMALL);
        large += pay(system, "large", first, LARGE);
      }
      print(0, "small", small / 1e6 / LARGE);
      print(0, "large", large / 1e6 / LARGE);
      print(0, "growth", (double) large / small);
    }
  }

  /// {@return the nanoseconds for one turn of a parent, with its end after the last child}
  private static long pay(ActorSystem system, String parent, int first, int size) {
    long begin = System.nanoTime();
    for (int i = first; i < first + TURN; i++) {
      system.actor(BILLING.actors(), parent).stop();
      var child = INVOICE.on(system, parent + "-" + i);
      child.deliver("payment", 1);
      int _ = child.result(PATIENCE);
      var _ = BILLING.on(system, parent).status(); // waits for the load and the commit
    }
    if (first + TURN == size && BILLING.on(system, parent).result(PATIENCE) != size) {
      throw new IllegalStateException(parent + " has a wrong result");
    }
    return System.nanoTime() - begin;
  }
}
