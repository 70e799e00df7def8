package dev.talma.benchmarks.durable;

import static dev.talma.benchmarks.durable.DurableProbe.print;

import dev.talma.ActorSystem;
import dev.talma.Cancellable;
import dev.talma.Done;
import dev.talma.spi.TimeSource;
import dev.talma.workflow.WorkflowType;
import java.lang.management.ManagementFactory;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/// Measures the bytes that long journals write, and the memory of sleeping workflows.
///
/// Prints `sample METRIC N` for `short` and `long` (kB), `growth`, `started` and `woken` (per
/// second), and `heap` (MB). [dev.talma.benchmarks.Main] runs this program in a new JVM.
public final class WorkflowSizeProbe {
  private static final int CALLERS = 200;
  private static final Duration SLEEP = Duration.ofDays(3);

  private static final WorkflowType<Integer, Done> STEPS =
      WorkflowType.resilient(
          "steps",
          Integer.class,
          Done.class,
          (count, flow) -> {
            for (int i = 0; i < count; i++) {
              String _ = flow.step("step", String.class, _ -> kilobyte());
            }
            return Done.DONE;
          });

  private static final WorkflowType<Integer, Integer> SLEEPER =
      WorkflowType.resilient(
          "sleeper",
          Integer.class,
          Integer.class,
          (number, flow) -> {
            flow.sleep("three days", SLEEP);
            return flow.step("after", Integer.class, _ -> number);
          });

  private WorkflowSizeProbe() {}

  /// Runs the measurement.
  ///
  /// @param args the number of sleeping workflows
  public static void main(String... args) throws Exception {
    var clock = new Clock();
    try (var database = new PostgresDatabase();
        var system =
            ActorSystem.create(
                "sizes",
                s ->
                    s.withStore(database.store())
                        .withTimeSource(clock)
                        .withAskTimeout(Duration.ofMinutes(1))
                        .withTypes(STEPS.actors(), SLEEPER.actors()))) {
      double _ = kilobytesOfLog(database, system, 1); // creates the tables
      double few = kilobytesOfLog(database, system, 100);
      double many = kilobytesOfLog(database, system, 400);
      print(0, "short", few);
      print(0, "long", many);
      print(0, "growth", many / few);
      sleepers(database, system, clock, Integer.parseInt(args[0]));
    }
  }

  /// {@return a text that cannot be compressed much}
  private static String kilobyte() {
    byte[] random = new byte[750];
    ThreadLocalRandom.current().nextBytes(random);
    return Base64.getEncoder().encodeToString(random);
  }

  private static double kilobytesOfLog(PostgresDatabase database, ActorSystem system, int steps)
      throws SQLException {
    long before = database.logBytes();
    Done _ = STEPS.on(system, steps + " steps").start(steps).result(Duration.ofMinutes(1));
    return (database.logBytes() - before) / 1e3;
  }

  private static void sleepers(
      PostgresDatabase database, ActorSystem system, Clock clock, int count) throws SQLException {
    long begin = System.nanoTime();
    var next = new AtomicInteger();
    try (var callers = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < CALLERS; i++) {
        callers.execute(() -> {
          for (int number; (number = next.getAndIncrement()) < count; ) {
            var _ = SLEEPER.on(system, "sleeper " + number).start(number);
          }
        });
      }
    }
    print(0, "started", count / ((System.nanoTime() - begin) / 1e9));
    awaitAll(database, "WAITING", count);
    TalmaWorkflows.awaitNoActors(system);
    System.gc();
    print(0, "heap", ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / 1e6);
    clock.ahead = SLEEP;
    begin = System.nanoTime();
    awaitAll(database, "DONE", count);
    print(0, "woken", count / ((System.nanoTime() - begin) / 1e9));
  }

  private static void awaitAll(PostgresDatabase database, String phase, int count)
      throws SQLException {
    String query =
        "select count(*) from talma_state where type = 'sleeper' and label = '" + phase + "'";
    while (database.number(query) < count) {
      LockSupport.parkNanos(Duration.ofMillis(500).toNanos());
    }
  }

  /// The clock of the machine, whose time of day can jump ahead.
  private static final class Clock implements TimeSource {
    private volatile Duration ahead = Duration.ZERO;

    @Override
    public long nanoTime() {
      return System.nanoTime();
    }

    @Override
    public Instant now() {
      return Instant.now().plus(ahead);
    }

    @Override
    public Cancellable schedule(Duration delay, Runnable task) {
      return TimeSource.system().schedule(delay, task);
    }
  }
}
