package dev.talma.plumbing;

import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/// Lets threads wait for a change of a state that a monitor guards. It takes the place of
/// `Object.wait`, in which a virtual thread can stay blocked on JDK 25.0.3 (JDK-8373120).
///
/// *Threading*: any thread.
public final class ChangeSignal {
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();

  /// Written under the lock. A waiter reads it before its check, so it misses no later change.
  private volatile long changes;

  /// Makes a signal without waiters.
  public ChangeSignal() {}

  /// Lets all waiters repeat their check. The caller may hold the monitor of the state.
  @SuppressWarnings("NonAtomicVolatileUpdate") // the lock admits one writer
  public void signalAll() {
    lock.lock();
    try {
      changes++;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /// Waits until a check passes. The caller must not hold the monitor of the state.
  ///
  /// @param isReady takes that monitor itself
  /// @param nanos the longest wait
  /// @return false if the time is over
  /// @throws InterruptedException if the thread is interrupted while it has to wait
  public boolean await(BooleanSupplier isReady, long nanos) throws InterruptedException {
    long end = System.nanoTime() + nanos;
    for (long left = nanos; ; left = end - System.nanoTime()) {
      long seen = changes;
      if (isReady.getAsBoolean()) {
        return true;
      }
      if (left <= 0) {
        return false;
      }
      lock.lockInterruptibly();
      try {
        while (changes == seen && left > 0) {
          left = changed.awaitNanos(left);
        }
      } finally {
        lock.unlock();
      }
    }
  }
}
