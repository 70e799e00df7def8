package dev.talma.internal.dispatch;

import java.util.concurrent.atomic.AtomicLong;

/// Gives a busy thread its share of a carrier beside virtual threads that compute for a long time.
/// Such a thread never yields, so each yield to it costs a whole computation. After a long wait, the
/// busy thread therefore *keeps* its carrier for the average turn of the threads that it has waited
/// for. After 200 ms behind ten threads, that is 20 ms.
///
/// It does so only while time is still owed to it for an earlier wait. So after a single computation,
/// requests are quick again at once.
///
/// A container with a CPU limit is paused many times a second. Such a pause is no computation, so a
/// wait counts only the time that the [BlockedWorkerMonitor] has seen pass.
///
/// *Threading*: any thread. A race only makes one turn too long or too short.
final class CarrierFairShare {
  /// A wait is *long* if the average turn of the other threads is longer than this.
  static final long LONG_TURN_NANOS = 2_000_000;

  static final long LONGEST_KEPT_NANOS = 250_000_000;

  /// The monitor looks once a millisecond. After a gap of this length, it has been paused or asleep.
  private static final long PAUSE_NANOS = 10_000_000;

  private final Totals totals;

  /// The end of the last long wait.
  private volatile long lastEnd;

  /// What the long waits until [#lastEnd] have earned. The time since then pays it off.
  private volatile long owed;

  private volatile long keepsFor;

  /// What all busy threads on the same carriers have in common.
  static final class Totals {
    private final int carriers;

    /// The time for which busy threads have kept a carrier. A wait for that time earns nothing:
    /// otherwise, busy threads would keep each other's turns long forever.
    private final AtomicLong kept = new AtomicLong();

    /// The time that the monitor has seen pass. It stands still while the JVM is paused.
    private volatile long watched;

    Totals(int carriers) {
      this.carriers = carriers;
    }

    /// Called by the monitor, and by no other thread, with the time since its last look.
    @SuppressWarnings("NonAtomicVolatileUpdate") // one writer
    void watch(long gap) {
      if (gap < PAUSE_NANOS) {
        watched += gap;
      }
    }
  }

  /// The beginning of a wait, with the [Totals] of that moment.
  record Wait(long began, long others, long kept, long watched, boolean isClaimant) {
    /// {@return this wait, behind at least so many threads} A wait begins with the average queue of
    /// all carriers. In a longer queue, the short turns of many busy threads would look like a few
    /// computations, and these threads would keep the carrier for longer in each round.
    Wait behindAtLeast(long threads) {
      return threads > others ? new Wait(began, threads, kept, watched, isClaimant) : this;
    }
  }

  CarrierFairShare(Totals totals, long now) {
    this.totals = totals;
    this.lastEnd = now;
  }

  boolean keepsCarrier(long now) {
    return Math.max(0, now - lastEnd) < keepsFor;
  }

  /// Whether the thread can keep its carrier after a wait that begins now.
  boolean isOwedTime(long now) {
    return Math.max(0, now - lastEnd) < owed;
  }

  /// @param others the number of virtual threads that run before this one
  Wait beginWait(long now, long others) {
    return new Wait(now, others, totals.kept.get(), totals.watched, isOwedTime(now));
  }

  void endWait(Wait wait, long now) {
    long waited = Math.min(now - wait.began, totals.watched - wait.watched);
    long length = waited - (totals.kept.get() - wait.kept) / totals.carriers;
    long sinceLast = wait.began - lastEnd; // negative if another worker has counted this wait
    if (length <= wait.others * LONG_TURN_NANOS || sinceLast < 0) {
      return;
    }
    long earned = Math.min(length / wait.others, LONGEST_KEPT_NANOS);
    long kept = wait.isClaimant ? earned : 0;
    keepsFor = kept;
    owed = Math.max(0, owed - sinceLast) + earned;
    lastEnd = now;
    totals.kept.addAndGet(kept);
  }
}
