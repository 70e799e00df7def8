package dev.talma.examples.practical;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorType;
import dev.talma.examples.practical.JobQueue.Job;
import dev.talma.examples.practical.JobQueue.Report;
import dev.talma.examples.practical.JobQueue.Results;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Gate;
import dev.talma.testkit.TestActors;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.junit.TalmaExtension;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class JobQueueTest {
  private final AtomicInteger attempts = new AtomicInteger();
  private final MemoryStore store = new MemoryStore();
  private volatile JobQueue.Work work = (_, _) -> {};
  private final ActorType<Job> jobs = JobQueue.jobs((job, attempt) -> work.run(job, attempt));

  @RegisterExtension
  final TalmaExtension talma =
      TalmaExtension.with(test ->
          test.withVirtualTime()
              .withSystem(s -> s.withStore(store).withTypes(jobs, JobQueue.REPORT)));

  private static List<String> report(TestSystem system) {
    return system.actor(JobQueue.REPORT, "today").ask(new Report.Read()).all();
  }

  @Test
  void jobOutlastsAnOutageAndMovesAndRunsOnce(TestSystem system) {
    work =
        (_, _) -> {
          if (attempts.incrementAndGet() < 6) {
            throw new IOException("503");
          }
        };
    var job = system.actor(TestActors.moving(jobs), "mail");
    job.ask(new Job.Submit());
    system.advanceThrough(Duration.ofSeconds(10));
    job.ask(new Job.Submit());
    system.advanceThrough(Duration.ofSeconds(10));
    assertEquals(List.of("mail is DONE"), report(system));
    assertEquals(6, attempts.get());
  }

  @Test
  void badJobIsDeadAfterThreeAttempts(TestSystem system) {
    work =
        (_, _) -> {
          attempts.incrementAndGet();
          throw new IllegalArgumentException("no address");
        };
    system.actor(jobs, "mail").ask(new Job.Submit());
    system.advanceThrough(Duration.ofSeconds(10));
    assertEquals(List.of("mail is DEAD"), report(system));
    assertEquals(3, attempts.get());
  }

  @Test
  void hangingAttemptIsInterruptedAndRepeated(TestSystem system, Gate service) {
    work = (_, _) -> service.pass();
    system.actor(jobs, "mail").ask(new Job.Submit());
    service.awaitArrival();
    system.time().advance(JobQueue.ATTEMPT_TIMEOUT);
    system.settle();
    assertEquals(0, service.waiting());
    service.open();
    system.advanceThrough(Duration.ofSeconds(1));
    assertEquals(List.of("mail is DONE"), report(system));
  }

  @Test
  void jobThatIsKilledDuringItsWorkRunsAgain(TestSystem system, Gate service) {
    work =
        (_, _) -> {
          if (attempts.incrementAndGet() == 1) {
            service.pass();
          }
        };
    var job = system.actor(jobs, "mail");
    job.ask(new Job.Submit());
    service.awaitArrival();
    job.kill();
    system.advanceThrough(Duration.ofMinutes(1));
    assertEquals(List.of("mail is DONE"), report(system));
    assertEquals(2, attempts.get());
  }

  @Test
  void reportKeepsOnlyTheLatestResults() {
    var results = new Results(Collections.nCopies(Results.MAX_SIZE, "old")).with("new");
    assertEquals(Results.MAX_SIZE, results.all().size());
    assertEquals("new", results.all().getLast());
  }
}
