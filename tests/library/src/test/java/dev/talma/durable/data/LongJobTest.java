package dev.talma.durable.data;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Level;
import dev.talma.ActorType;
import dev.talma.Backoff;
import dev.talma.cron.Cron;
import dev.talma.durable.Retries;
import dev.talma.durable.overload.ClockDriver;
import dev.talma.observation.Problem;
import dev.talma.store.MemoryStore;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.TestSystem;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("DA-29")
class LongJobTest {
  private static final Cron HOURLY = Cron.of("0 * * * *", ZoneOffset.UTC);
  private static final Duration PATIENCE = Duration.ofSeconds(40);

  private final MemoryStore store = new MemoryStore();

  /// {@return a system whose jobs have just become due, at 01:00}
  private TestSystem start(ActorType<?>... jobs) {
    var system =
        TestSystem.create(
            "jobs",
            test ->
                test.withVirtualTimeAt(Instant.parse("2027-03-01T00:59:00Z"))
                    .withPatience(PATIENCE)
                    .toleratingCrashes()
                    .withSystem(s -> s.withStore(store).withTypes(jobs)));
    system.await(
        "the jobs have their reminders",
        () -> store.admin().orElseThrow().reminders(9).size() == jobs.length);
    system.time().advance(Duration.ofMinutes(1));
    return system;
  }

  private static List<String> overdue(TestSystem system) {
    return system.problems().now().stream()
        .filter(it -> it.kind().equals(Problem.Kind.OVERDUE_REMINDERS))
        .map(Problem::subject)
        .sorted()
        .toList();
  }

  @Test
  void jobIsOverdueOnlyAfterItsOwnTimeLimit() {
    var end = new Semaphore(0);
    Cron.Job hang = (_, _) -> end.acquireUninterruptibly();
    try (var system =
        start(
            HOURLY.job("long", Duration.ofDays(300), hang),
            HOURLY.job("short", Duration.ofMinutes(1), hang),
            HOURLY.job("unlimited", hang))) {
      try {
        system.await("all jobs run", () -> end.getQueueLength() == 3);
        system.time().advance(Duration.ofSeconds(90));
        new ClockDriver(system.time(), PATIENCE, List::of)
            .jumpUntil(
                Duration.ofSeconds(5),
                () -> assertEquals(List.of("short", "unlimited"), overdue(system)));
      } finally {
        end.release(1_000);
      }
    }
  }

  @Test
  void exceptionWithinTheTimeLimitFailsTheAttempt() {
    var attempts = new AtomicInteger();
    Cron.Job fails =
        (_, _) -> {
          attempts.incrementAndGet();
          throw new IOException("bad row");
        };
    var retries = new Retries(2, Backoff.fixed(Duration.ofMinutes(1)));
    try (var system =
        start(HOURLY.job("report", Duration.ofMinutes(30), fails).withRetries(retries))) {
      system.advanceThrough(Duration.ofMinutes(2));
      assertEquals(2, attempts.get());
      DataTestBase.assertContains("IOException: bad row", system.parkedWork().list(1));
    }
  }

  @Test
  void runsThatASlowRunHasDisplacedAreLoggedAtMostOnceAMinute() {
    var running = new CompletableFuture<TestSystem>();
    var job =
        Cron.of("* * * * * *", ZoneOffset.UTC)
            .job(
                "report",
                (_, _) -> {
                  var gate = running.join().gate("work");
                  var _ = running.join().time().schedule(Duration.ofSeconds(5), gate::open);
                  gate.pass();
                });
    try (var log = new LoggedErrors(Level.WARN)) {
      try (var system = start(job)) {
        running.complete(system);
        system.advanceThrough(Duration.ofSeconds(90));
      }
      assertEquals(2, log.all("skips its runs").size());
    }
  }

  @ParameterizedTest
  @CsvSource({"59, 1, 0", "61, 1, 1", "61, 2, 1"})
  void runThatRetriesHaveDisplacedIsLogged(int minutes, int failures, int warnings) {
    var attempts = new AtomicInteger();
    var delay = Duration.ofMinutes(minutes);
    var job =
        HOURLY
            .job(
                "report",
                (_, _) -> {
                  if (attempts.incrementAndGet() <= failures) {
                    throw new IOException("bad row");
                  }
                })
            .withRetries(new Retries(2, Backoff.fixed(delay)));
    try (var log = new LoggedErrors(Level.WARN)) {
      try (var system = start(job)) {
        system.advanceThrough(delay.plusSeconds(30));
        assertEquals(2, attempts.get());
        if (warnings > 0) {
          log.awaitLine(
              "WARN The job report skips its runs from 2027-03-01T02:00:00Z until before 2027-03-01T03:00:00Z");
        }
      }
      assertEquals(warnings, log.all("skips its runs").size());
    }
  }
}
