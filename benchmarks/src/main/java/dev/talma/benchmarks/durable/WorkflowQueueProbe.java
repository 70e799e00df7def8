package dev.talma.benchmarks.durable;

import static dev.talma.benchmarks.durable.DurableProbe.print;

import dev.talma.ActorSystem;
import dev.talma.Done;
import dev.talma.workflow.Retry;
import dev.talma.workflow.WorkflowType;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;

/// Measures the memory of workflows that wait for `withMaxRunning`, before and after a restart.
///
/// Prints `sample METRIC N` for `started` and `ended` (per second), and `heap` and `restarted`
/// (MB). [dev.talma.benchmarks.Main] runs this program in a new JVM.
public final class WorkflowQueueProbe {
  private static final int CALLERS = 200;
  private static final int RUNNING = 100;

  /// How many workflows finish after the restart: more than the queue keeps in memory.
  private static final int ENDED = 20_000;

  /// Each step takes a permit, so that the queue stays.
  private static final Semaphore SERVICE = new Semaphore(0);

  private static final WorkflowType<Integer, Done> IMPORT =
      WorkflowType.resilient(
              "import",
              Integer.class,
              Done.class,
              (_, flow) -> {
                flow.run(
                    "call",
                    Retry.forever().withTimeout(Duration.ofDays(1)),
                    _ -> SERVICE.acquire());
                return Done.DONE;
              })
          .withMaxRunning(RUNNING)
          .withStopTimeout(Duration.ofMillis(100));

  private WorkflowQueueProbe() {}

  /// Runs the measurement.
  ///
  /// @param args the number of workflows
  public static void main(String... args) throws Exception {
    int count = Integer.parseInt(args[0]);
    try (var database = new PostgresDatabase()) {
      try (var system = open(database)) {
        long begin = System.nanoTime();
        callAll(count, number -> IMPORT.on(system, "row " + number).start(number));
        print(0, "started", count / ((System.nanoTime() - begin) / 1e9));
        print(0, "heap", megabytes(system));
      }
      try (var system = open(database)) {
        long begin = System.nanoTime();
        SERVICE.release(ENDED);
        while (SERVICE.availablePermits() > 0 || SERVICE.getQueueLength() < RUNNING) {
          LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
        }
        print(0, "ended", ENDED / ((System.nanoTime() - begin) / 1e9));
        print(0, "restarted", megabytes(system));
      }
    }
  }

  private static ActorSystem open(PostgresDatabase database) {
    return ActorSystem.create(
        "queue",
        s ->
            s.withStore(database.store())
                .withAskTimeout(Duration.ofMinutes(1))
                .withTypes(IMPORT.actors()));
  }

  /// Lets 200 callers make so many calls.
  static void callAll(int count, IntFunction<?> call) {
    var next = new AtomicInteger();
    List<CompletableFuture<?>> calls = new ArrayList<>();
    try (var callers = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < CALLERS; i++) {
        calls.add(
            CompletableFuture.runAsync(
                () -> {
                  for (int number; (number = next.getAndIncrement()) < count; ) {
                    Object _ = call.apply(number);
                  }
                },
                callers));
      }
    }
    calls.forEach(CompletableFuture::join);
  }

  /// {@return the heap, when only the running workflows have their two actors}
  static double megabytes(ActorSystem system) {
    while (system.counters().live() > 2L * RUNNING) {
      LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
    }
    System.gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / 1e6;
  }
}
