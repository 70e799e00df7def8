package dev.talma.cluster.internal.sharding;

import java.util.concurrent.locks.StampedLock;

/// The read-write lock of the routing. A reentrant lock would cost each message a thread-local
/// counter, so the read lock is reentrant only within [#reentering(Runnable)].
final class RoutingLock {
  private static final ScopedValue<RoutingLock> HELD = ScopedValue.newInstance();

  private final StampedLock lock = new StampedLock();

  /// {@return the stamp for [#unlockRead(long)]}
  long readLock() {
    // `readLock` can queue behind a writer that waits for this thread. `tryReadLock` never queues,
    // and succeeds because this thread keeps the writers out.
    return HELD.isBound() && HELD.get() == this ? lock.tryReadLock() : lock.readLock();
  }

  void unlockRead(long stamp) {
    lock.unlockRead(stamp);
  }

  /// Runs a task that may take the read lock again. The caller holds the read lock.
  void reentering(Runnable task) {
    ScopedValue.where(HELD, this).run(task);
  }

  /// {@return the stamp for [#unlockWrite(long)]}
  long writeLock() {
    return lock.writeLock();
  }

  void unlockWrite(long stamp) {
    lock.unlockWrite(stamp);
  }
}
