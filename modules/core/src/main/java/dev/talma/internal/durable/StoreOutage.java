package dev.talma.internal.durable;

import dev.talma.durable.Store;
import dev.talma.durable.StoreException;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/// Repeats the calls of a store while it fails. Several threads call the store, one for each lane,
/// and an outage affects all of them. So only the first thread that fails and the last thread that
/// works again cause a log line.
///
/// *Threading*: any thread.
final class StoreOutage {
  private static final long FIRST_PAUSE = Duration.ofMillis(50).toNanos();
  private static final long LONGEST_PAUSE = Duration.ofSeconds(2).toNanos();

  private final Store store;
  private final DurableLog log;

  /// Whether the system has closed. A call is not repeated then.
  volatile boolean isClosing;

  // The lock of this object guards the fields below.

  /// The number of lanes whose calls fail.
  private int failing;

  /// When the outage began.
  private long since;

  /// How many outages have begun.
  private long count;

  StoreOutage(Store store, DurableLog log) {
    this.store = store;
    this.log = log;
  }

  /// {@return the number of outages so far; empty during an outage}
  synchronized OptionalLong count() {
    return failing > 0 ? OptionalLong.empty() : OptionalLong.of(count);
  }

  /// Counts a call that has taken as long as a short outage.
  synchronized void wasSlow() {
    count++;
  }

  /// Repeats a call until it succeeds. If the system closes meanwhile, throws the last exception.
  <T> T insist(Supplier<T> call) {
    long pause = FIRST_PAUSE;
    boolean failed = false;
    try {
      while (true) {
        try {
          return call.get();
        } catch (StoreException failure) {
          if (!failed) {
            failed = true;
            laneFails(failure);
          }
          if (isClosing) {
            failed = false; // the outage lasts
            throw failure;
          }
          LockSupport.parkNanos(pause);
          pause = Math.min(2 * pause, LONGEST_PAUSE);
        }
      }
    } finally {
      if (failed) {
        laneWorksAgain();
      }
    }
  }

  private void laneFails(StoreException failure) {
    synchronized (this) {
      if (failing++ > 0) {
        return;
      }
      count++;
      since = System.nanoTime();
    }
    log.storeFails(store, failure);
  }

  private void laneWorksAgain() {
    long begin;
    synchronized (this) {
      if (--failing > 0) {
        return;
      }
      begin = since;
    }
    log.storeIsBack(store, Duration.ofNanos(System.nanoTime() - begin));
  }
}
