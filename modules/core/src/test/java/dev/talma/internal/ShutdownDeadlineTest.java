package dev.talma.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.SystemSettings;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs the phases of generated shutdowns on a virtual clock. Each phase takes the time that it needs,
/// but at most what the deadline gives it.
class ShutdownDeadlineTest {
  private static final long SECOND = 1_000_000_000;
  private static final long SEED = Long.getLong("talma.seed", 1);

  /// What a program needs, in nanoseconds.
  private record Needs(
      long stopTimeout, long longestStop, long steps, long work, long jobs, long moves, long stop) {
    static Needs of(Random random) {
      return new Needs(
          1 + any(random),
          any(random),
          any(random),
          any(random),
          any(random),
          any(random),
          any(random));
    }
  }

  /// What the phases have got.
  private record Run(long steps, long work, long leftAfterWork, long untilStore) {}

  private static long any(Random random) {
    return random.nextInt(3) == 0 ? 0 : random.nextLong(SECOND << random.nextInt(9));
  }

  private static Run run(Needs needs, long timeout) {
    var clock = new AtomicLong(-17 * SECOND);
    var deadline =
        new ShutdownDeadline(
            SystemSettings.defaults()
                .withStopTimeout(Duration.ofNanos(needs.stopTimeout))
                .withShutdownTimeout(Duration.ofNanos(timeout)),
            clock::get);
    clock.set(0);
    deadline.begin();
    long steps = clock.addAndGet(deadline.forSteps(needs.steps));
    long work = Math.min(needs.work, deadline.forAcceptedWork(needs.longestStop));
    clock.addAndGet(work);
    long leftAfterWork = deadline.left();
    clock.addAndGet(Math.min(needs.jobs, deadline.forJobs()));
    deadline.pauseDuring(() -> clock.addAndGet(needs.moves));
    clock.addAndGet(Math.min(needs.stop, deadline.left()));
    return new Run(steps, work, leftAfterWork, clock.get() - needs.moves);
  }

  @Test
  @Tag("CL-6")
  void longerTimeoutNeverGivesTheWorkLessTime() {
    var random = new Random(SEED);
    for (int i = 0; i < 20_000; i++) {
      Needs needs = Needs.of(random);
      long timeout = 1 + any(random);
      Run shorter = run(needs, timeout);
      Run longer = run(needs, timeout + any(random));
      assertTrue(
          longer.steps >= shorter.steps && longer.work >= shorter.work,
          () -> "seed %d, %s, %d ns: %s, but %s".formatted(SEED, needs, timeout, shorter, longer));
    }
  }

  @Test
  @Tag("CL-3")
  void timeoutHoldsApartFromTheMovesAndTheWorkLeavesAStopTimeout() {
    var random = new Random(SEED);
    for (int i = 0; i < 20_000; i++) {
      Needs needs = Needs.of(random);
      long timeout = 1 + any(random);
      Run run = run(needs, timeout);
      assertTrue(
          run.untilStore <= timeout && (run.work == 0 || run.leftAfterWork >= needs.stopTimeout),
          () -> "seed %d, %s, %d ns: %s".formatted(SEED, needs, timeout, run));
    }
  }

  @Test
  @Tag("CL-6")
  void exporterKeepsItsStopTimeoutBesideABacklog() {
    var needs = new Needs(5 * SECOND, 60 * SECOND, 0, 3_600 * SECOND, 0, 0, 0);
    assertEquals(60 * SECOND, run(needs, 120 * SECOND).work);
    assertEquals(5 * SECOND, run(needs, 30 * SECOND).work);
    assertEquals(3 * SECOND, run(needs, 8 * SECOND).work);
  }
}
