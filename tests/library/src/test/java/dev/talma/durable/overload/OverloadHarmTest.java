package dev.talma.durable.overload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.durable.overload.Jobs.Source;
import dev.talma.testkit.Await;
import dev.talma.workflow.WorkflowType;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// The other half of [OverloadLawsTest]: the protection against overload harms no healthy work. Without
/// a fault, a healthy job starts while the clock stands still, and so it must beside each fault. The
/// seed chooses the numbers of jobs, their times and the style of the actors.
@Timeout(180)
class OverloadHarmTest {
  private static final long SEED = Long.getLong("talma.seed", 1);
  private static final int ATTEMPTS = 5;

  enum Fault {
    NONE,
    DEAD_HOST,
    SLOW_TENANT
  }

  private final Processes processes = new Processes();
  private final BusyClock clock = processes.clock;
  private final Map<String, Integer> attempts = new ConcurrentHashMap<>();

  static Stream<Arguments> sources() {
    return Stream.of(Source.values())
        .flatMap(source ->
            LongStream.range(0, Integer.getInteger("talma.rounds", 1))
                .mapToObj(round -> Arguments.of(source, SEED + round)));
  }

  static Stream<Arguments> faults() {
    return Stream.of(Fault.values())
        .flatMap(fault -> sources().map(it -> Arguments.of(fault, it.get()[0], it.get()[1])));
  }

  @ParameterizedTest(name = "{0} with {1}, seed {2}")
  @MethodSource("faults")
  @Tag("long")
  @Tag("OV-7")
  void healthyFirstAttemptsStartAtOnceAndNoWorkExceedsItsAttempts(
      Fault fault, Source source, long seed) {
    var random = new SplittableRandom(seed * 100 + source.name().hashCode());
    Duration timeout = Duration.ofSeconds(random.nextInt(1, 6));
    var tenant = new Semaphore(2);
    var jobs =
        new Jobs(
            source,
            random.nextBoolean(),
            (name, _) -> {
              attempts.merge(name, 1, Integer::sum);
              if (name.startsWith("healthy") || fault == Fault.NONE) {
                clock.pass(Duration.ofSeconds(6));
                return;
              }
              boolean isServed = fault == Fault.SLOW_TENANT && tenant.tryAcquire();
              clock.pass(isServed ? timeout.multipliedBy(2) : timeout);
              if (!isServed) {
                throw new SocketTimeoutException("Connect timed out");
              }
              tenant.release();
            });
    ActorSystem system = processes.start(jobs.actors, jobs.workflows.actors());
    try {
      int submitted = 0;
      for (int second = 0; second < 40; second++) {
        String healthy = "healthy" + second;
        String prefix = "other" + second;
        List<String> others =
            Jobs.names(random.nextInt(1, 6)).stream().map(prefix::concat).toList();
        jobs.submit(system, others);
        jobs.submit(system, List.of(healthy));
        submitted += others.size() + 1;
        if (source == Source.REMINDER) {
          clock.step(Duration.ofSeconds(1)); // its delay
        }
        Await.until(
            healthy + " starts while the clock stands still", () -> attempts.containsKey(healthy));
        clock.step(Duration.ofSeconds(source == Source.REMINDER ? 0 : 1));
      }
      for (int second = 0;
          jobs.done.size() + jobs.undone.size() + processes.store.countParked() < submitted;
          second++) {
        assertTrue(second < 2_000, "the work does not end");
        clock.step(Duration.ofSeconds(1));
      }
      assertEquals(40, jobs.done.stream().filter(it -> it.startsWith("healthy")).count());
      int max = Collections.max(attempts.values());
      assertTrue(fault == Fault.DEAD_HOST ? max == ATTEMPTS : max <= ATTEMPTS, max + " attempts");
    } finally {
      processes.kill(system);
    }
  }

  @ParameterizedTest(name = "{0}, seed {1}")
  @MethodSource("sources")
  @Tag("long")
  @Tag("OV-4")
  void unrelatedKillsDelayNoOtherTypeAndNoCallerWhoWaits(Source source, long seed) {
    int count = new SplittableRandom(seed).nextInt(3, 12);
    var begun = new Semaphore(0);
    var jobs =
        new Jobs(
            source,
            false,
            (name, _) -> {
              if (!name.equals("awaited")) {
                begun.release();
                clock.pass(Duration.ofMinutes(4));
              }
            });
    var checkouts =
        WorkflowType.resilient(
            "checkout",
            String.class,
            String.class,
            (name, flow) -> {
              flow.run("charge", _ -> attempts.merge(name, 1, Integer::sum));
              return name;
            });
    boolean isIsolated = false;
    for (int kills = 0; !isIsolated; kills++) {
      assertTrue(kills < 8, "no isolation has begun");
      ActorSystem system =
          processes.start(jobs.actors, jobs.workflows.actors(), checkouts.actors());
      try {
        if (kills == 0) {
          jobs.submit(system, Jobs.names(count));
        }
        processes.advanceUntil(
            "all run, or one runs alone",
            () ->
                begun.availablePermits() == count
                    || (begun.availablePermits() > 0 && runsAlone(system)));
        isIsolated = begun.drainPermits() < count;
        String name = "checkout " + kills;
        checkouts.on(system, name).start(name);
        Await.until(
            "the other type starts while the clock stands still", () -> attempts.containsKey(name));
        if (isIsolated) {
          var _ = jobs.workflows.on(system, "awaited").start("awaited").result(Duration.ofDays(1));
          assertEquals(Set.of("awaited"), jobs.done);
          assertTrue(runsAlone(system));
        }
      } finally {
        processes.kill(system);
      }
    }
  }

  private static boolean runsAlone(ActorSystem system) {
    return system.problems().now().toString().contains("isolation bounds it at 1 ");
  }
}
