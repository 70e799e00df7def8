package dev.talma.benchmarks.durable;

import static dev.talma.benchmarks.durable.DurableProbe.print;

import dev.talma.ActorSystem;
import dev.talma.Done;
import dev.talma.workflow.Limit;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/// Measures a [Limit] on PostgreSQL.
///
/// Without arguments, it prints the steps per second of `plain`, `roomy` and `full`. With two sizes
/// of a backlog, it prints the ends per second of `small` and `large`, their `growth`, and the
/// `heap` (MB).
public final class LimitProbe {
  private static final int CALLERS = 200;
  private static final int STEPS = 10;
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final Limit CALLS = Limit.of("calls").withMaxRunning(0);
  private static final AtomicInteger NAMES = new AtomicInteger();

  private static final WorkflowType<Boolean, Done> CALLING =
      WorkflowType.resilient(
          "calling",
          Boolean.class,
          Done.class,
          (isLimited, flow) -> {
            for (int i = 0; i < STEPS; i++) {
              flow.run(
                  "call",
                  _ -> {},
                  isLimited ? StepOptions.limit(CALLS) : StepOptions.retry(Retry.standard()));
            }
            return Done.DONE;
          });

  private static final WorkflowType<Integer, Done> IMPORT =
      WorkflowType.resilient(
          "import",
          Integer.class,
          Done.class,
          (row, flow) -> {
            flow.run("call", _ -> {}, StepOptions.limit(CALLS.key("tenant " + row % 100)));
            return Done.DONE;
          });

  private LimitProbe() {}

  /// Runs the measurement.
  ///
  /// @param args two sizes of a backlog, or none; a number of rounds after them is ignored
  public static void main(String... args) throws Exception {
    if (args.length < 2) {
      rates();
    } else {
      double small = backlog("small", Integer.parseInt(args[0]));
      print(0, "growth", backlog("large", Integer.parseInt(args[1])) / small);
    }
  }

  private static void rates() throws Exception {
    try (var database = new PostgresDatabase();
        var system = open(database)) {
      for (int round = -2; round < 3; round++) {
        print(round, "plain", steps(system, false));
        CALLS.withMaxRunning(CALLERS).applyTo(system);
        print(round, "roomy", steps(system, true));
        CALLS.withMaxRunning(CALLERS / 4).applyTo(system);
        print(round, "full", steps(system, true));
      }
    }
  }

  private static double steps(ActorSystem system, boolean isLimited) {
    int count = 2_000;
    long begin = System.nanoTime();
    WorkflowQueueProbe.callAll(
        count,
        _ -> CALLING.on(system, "w" + NAMES.incrementAndGet()).start(isLimited).result(PATIENCE));
    return count * (double) STEPS / seconds(begin);
  }

  /// {@return the seconds that a new system needs for the backlog}
  private static double backlog(String metric, int count) throws Exception {
    try (var database = new PostgresDatabase()) {
      try (var system = open(database)) {
        WorkflowQueueProbe.callAll(count, row -> IMPORT.on(system, "row " + row).start(row));
        await(system, status -> status.waiting() >= count);
        print(metric.equals("large") ? 0 : -1, "heap", WorkflowQueueProbe.megabytes(system));
      }
      long begin = System.nanoTime();
      try (var system = open(database)) {
        CALLS.withMaxRunning(500).applyTo(system);
        await(system, status -> status.waiting() + status.running() == 0);
        print(0, metric, count / seconds(begin));
        return seconds(begin);
      }
    }
  }

  private static void await(ActorSystem system, Predicate<Limit.Status> condition) {
    while (!condition.test(CALLS.status(system))) {
      LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
    }
  }

  private static double seconds(long since) {
    return (System.nanoTime() - since) / 1e9;
  }

  private static ActorSystem open(PostgresDatabase database) {
    return ActorSystem.create(
        "limit",
        s ->
            s.withStore(database.store())
                .withAskTimeout(PATIENCE)
                .withTypes(CALLING.actors(), IMPORT.actors(), CALLS.actors()));
  }
}
