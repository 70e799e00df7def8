package dev.talma.internal;

import dev.talma.internal.support.RuntimeTimers;
import dev.talma.spi.TimeSource;

/// Decides which calls of `askAsync` for one class of requests record their stack, which takes longer than the rest of an ask.
/// All calls do, up to 10,000 a second, or 1,000 at once. If an ask without a stack fails,
/// all calls of the next minute do, so the next failure shows its line.
///
/// *Threading*: any thread. Two threads may take the same turn, which only records one more stack.
final class AskStackBudget {
  private static final long TURN_NANOS = 100_000;
  private static final long BURST_NANOS = 1_000 * TURN_NANOS;
  private static final long AFTER_FAILURE_NANOS = 60_000_000_000L;

  private final TimeSource time;

  /// The time up to which the recorded stacks have used the budget.
  private volatile long usedUntil;

  private volatile long recordsAllUntil;

  AskStackBudget(TimeSource time) {
    this.time = time;
    this.recordsAllUntil = time.nanoTime();
    this.usedUntil = recordsAllUntil - BURST_NANOS;
  }

  /// {@return whether an ask that begins at this time records its stack} In a test with its own clock,
  /// each ask does.
  boolean allows(long now) {
    if (time != RuntimeTimers.SHARED || now - recordsAllUntil < 0) {
      return true;
    }
    long unused = now - usedUntil;
    if (unused < 0) {
      return false;
    }
    usedUntil = now - Math.min(unused, BURST_NANOS) + TURN_NANOS;
    return true;
  }

  void onFailureWithoutStack() {
    recordsAllUntil = time.nanoTime() + AFTER_FAILURE_NANOS;
  }
}
