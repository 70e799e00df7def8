package dev.talma.internal;

import dev.talma.Cancellable;
import dev.talma.internal.support.Nanos;
import dev.talma.spi.TimeSource;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// The back-off of an actor: its wait between a crash and its next run.
///
/// *Invariant*: the wait ends only once: when the time is over, or when the actor gets an order to
/// end.
final class RestartDelay {
  private final AtomicBoolean over = new AtomicBoolean();
  private final Runnable wake;
  private volatile @Nullable Cancellable timer;

  private volatile long nanos;

  /// @param wake runs once, when the wait ends; lets the actor continue
  RestartDelay(Runnable wake) {
    this.wake = wake;
  }

  boolean isOver() {
    return over.get();
  }

  /// {@return the whole length of a wait that [has begun][#isWaiting()]}
  long nanos() {
    return nanos;
  }

  /// Returns whether the timer is set, and has not ended yet.
  boolean isWaiting() {
    return timer != null && !isOver();
  }

  /// Ends the wait after a time. If the wait ends earlier, the timer is cancelled and does not keep
  /// the actor in memory.
  void endAfter(Duration delay, TimeSource time) {
    if (delay.isZero()) {
      end();
      return;
    }
    nanos = Nanos.of(delay);
    Cancellable set = time.schedule(delay, this::end);
    timer = set;
    if (isOver()) {
      set.cancel();
    }
  }

  /// Ends the wait now, unless it has already ended. Any thread may call this.
  void end() {
    if (over.compareAndSet(false, true)) {
      Cancellable set = timer;
      if (set != null) {
        set.cancel();
      }
      wake.run();
    }
  }
}
