package dev.talma.testkit;

import dev.talma.ActorSystem;
import dev.talma.observation.Counters;
import dev.talma.plumbing.SafeToString;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/// Moves the virtual clock of a trial.
///
/// A jump of the clock while a thread has work would let timeouts pass on a slow machine. So the
/// clock jumps only while the load and the actors wait, or during an outage of the store. Otherwise
/// it stands still, and after a second it follows real time, for code that blocks until a timer.
///
/// *Threading*: the thread of the test.
final class TrialDriver {
  private static final long PAUSE = Duration.ofNanos(50_000).toNanos();
  private static final long LONG_PAUSE = Duration.ofMillis(2).toNanos();
  private static final long STANDSTILL = Duration.ofSeconds(1).toNanos();

  /// If a look takes longer, the JVM has not got the processor, and the rest does not count.
  private static final long LONGEST_LOOK = Duration.ofMillis(5).toNanos();

  private final TrialClock clock;
  private final VirtualTime time;
  private final FaultInjector injector;

  // As in TestSystem.advance: the polls that have seen the last work of an actor may be skipped.
  private long quietSince;
  private Optional<Counters> beforePolls = Optional.empty();

  TrialDriver(TrialClock clock, FaultInjector injector) {
    this.clock = clock;
    this.time = clock.virtual;
    this.injector = injector;
  }

  void runUntil(CompletableFuture<?> end, Duration patience) {
    long spent = 0;
    long still = 0;
    while (!end.isDone() && clock.failure().isEmpty()) {
      if (Thread.currentThread().isInterrupted()) {
        throw hang("The simulation was interrupted.");
      }
      long begin = System.nanoTime();
      injector.hurry();
      boolean jumps = clock.isVirtual() && mayJump(still) && jump();
      LockSupport.parkNanos(jumps ? PAUSE : Math.clamp(still / 2, PAUSE, LONG_PAUSE));
      long took = Math.min(LONGEST_LOOK, System.nanoTime() - begin);
      still = jumps ? 0 : still + took;
      if (still > STANDSTILL) {
        time.advance(Duration.ofNanos(took));
      }
      spent += took;
      if (spent > patience.toNanos()) {
        clock.fail(
            hang(
                "The trial has not ended after %s of real time, at %s on its clock. End endless work before settle(), or call withPatience."
                    .formatted(SafeToString.of(patience), clock.now())));
      }
    }
  }

  private ExpectationError hang(String message) {
    var error = new ExpectationError(message + injector.describe());
    clock.addStacks(error);
    return error;
  }

  private boolean mayJump(long still) {
    if (injector.isInOutage()) { // the actors are busy until the outage ends
      return clock.loadWaits() || (still > LONG_PAUSE && clock.loadBlocks());
    }
    long before = clock.changes();
    return clock.loadWaits()
        && injector.actorsWait()
        && clock.loadWaits()
        && before == clock.changes();
  }

  /// {@return whether a timer has run}
  private boolean jump() {
    Optional<Counters> counters = injector.first().map(ActorSystem::counters);
    if (counters.isEmpty() || !counters.equals(beforePolls)) {
      quietSince = time.timersSet();
    } else if (injector.isCalm()) {
      injector
          .pendingStoreWork()
          .ifPresent(work -> time.skipPolls(quietSince, time.elapsed().plus(work.withoutSearch())));
    }
    beforePolls = time.arePollsNext() ? counters : Optional.empty();
    return time.advanceToNext().isPresent();
  }
}
