package dev.talma.internal.support;

import java.util.concurrent.locks.LockSupport;

/// Lets a thread repeat an operation that no other thread would do, after an `OutOfMemoryError`.
public final class OutOfMemoryRetry {
  private static final long PAUSE_NANOS = 1_000_000;
  private static final int MOST_PAUSES = 10_000;

  private OutOfMemoryRetry() {}

  /// Waits a moment, in which other threads may free memory. Keeps the interrupt flag.
  ///
  /// @param pauses how often the caller has waited for this operation before
  /// @return false if the caller should give up, after about ten seconds
  public static boolean pause(int pauses) {
    if (pauses >= MOST_PAUSES) {
      return false;
    }
    boolean interrupted = Thread.interrupted(); // otherwise parkNanos returns at once
    LockSupport.parkNanos(PAUSE_NANOS);
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    return true;
  }
}
