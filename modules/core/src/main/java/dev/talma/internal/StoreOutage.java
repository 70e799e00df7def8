package dev.talma.internal;

import dev.talma.durable.Store;
import dev.talma.durable.StoreException;
import java.time.Duration;

/// Logs when a store stops working, and when it works again. Several threads call the store (one
/// for each *lane*), and an outage affects all of them. So only the first thread that fails and the
/// last thread that works again cause a log line.
final class StoreOutage {
  private final Store store;

  /// The number of lanes whose calls fail. Guarded by the lock of this object.
  private int failing;

  /// When the outage began. Guarded by the lock of this object.
  private long since;

  StoreOutage(Store store) {
    this.store = store;
  }

  /// Called when the calls of a lane begin to fail.
  void laneFails(StoreException failure) {
    synchronized (this) {
      if (failing++ > 0) {
        return;
      }
      since = System.nanoTime();
    }
    Log.storeFails(store, failure);
  }

  /// Called when the calls of a lane succeed again.
  void laneWorksAgain() {
    long begin;
    synchronized (this) {
      if (--failing > 0) {
        return;
      }
      begin = since;
    }
    Log.storeIsBack(store, Duration.ofNanos(System.nanoTime() - begin));
  }
}
