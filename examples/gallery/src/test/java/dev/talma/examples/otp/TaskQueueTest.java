package dev.talma.examples.otp;

import static dev.talma.examples.otp.TaskQueue.AT_ONCE;
import static dev.talma.examples.otp.TaskQueue.TIMEOUT;
import static dev.talma.examples.otp.TaskQueue.TRIES;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.examples.otp.TaskQueue.Job;
import dev.talma.otp.Task;
import dev.talma.testkit.Gate;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.junit.OnVirtualTime;
import dev.talma.testkit.junit.TalmaExtension;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TalmaExtension.class)
@OnVirtualTime
class TaskQueueTest {
  @Test
  void noJobsGiveNoResults(TestSystem system) {
    assertEquals(List.of(), run(system));
  }

  @Test
  void jobThatAlwaysThrowsFailsAlone(TestSystem system) {
    system.crashes().tolerate(IOException.class);
    var attempts = new AtomicInteger();
    var bad =
        new Job(
            "bad",
            () -> {
              throw new IOException("attempt " + attempts.incrementAndGet());
            });
    assertEquals(
        List.of("bad failed 3 times", "done"), run(system, bad, new Job("good", () -> "done")));
    assertEquals(TRIES, attempts.get());
  }

  @Test
  void jobThatHangsAndIgnoresItsInterruptIsTriedAgain(TestSystem system) {
    var never = new CompletableFuture<String>();
    var attempts = new AtomicInteger();
    var job = new Job("deaf", () -> attempts.incrementAndGet() == 1 ? never.join() : "done");
    var run = Task.asyncNolink(system, () -> run(system, job));
    system.await(
        "the queue waits for the first attempt",
        () -> attempts.get() == 1 && system.time().untilNext().equals(Optional.of(TIMEOUT)));
    system.time().advance(TIMEOUT);
    assertEquals(List.of("done"), run.join());
    never.complete("too late");
  }

  @Test
  void callerThatLeavesCancelsItsJobs(TestSystem system, Gate stall) {
    var job =
        new Job(
            "slow",
            () -> {
              stall.pass();
              return "done";
            });
    var run = Task.asyncNolink(system, () -> run(system, job, job, job, job, job));
    stall.awaitArrivals(AT_ONCE);
    assertEquals(AT_ONCE, stall.waiting());
    run.cancel();
    system.await("all jobs have ended", () -> system.snapshot().children().isEmpty());
  }

  private static List<String> run(TestSystem system, Job... jobs) {
    return TaskQueue.run(system, List.of(jobs), Duration.ZERO);
  }
}
