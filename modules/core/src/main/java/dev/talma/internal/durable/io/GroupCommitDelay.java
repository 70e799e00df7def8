package dev.talma.internal.durable.io;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/// Delays a group commit until more actors have joined it, like PostgreSQL's `commit_delay`. This
/// class remembers the largest *burst* of the last second: how many actors have waited for the
/// store together. The actors that one commit has woken come back one after the other, and an idle
/// store would commit them a few at a time. Each commit takes CPU time from those actors, above all
/// in a new JVM. So after a burst, the store waits for a quarter as many actors, as long as they
/// keep coming and the cores are busy.
///
/// *Threading*: guarded by the [StoreQueue].
final class GroupCommitDelay {
  /// Fewer actors are no burst.
  static final int SMALLEST = 16;

  /// The store stops waiting if no actor has come for this time.
  static final long LONGEST_GAP = Duration.ofMillis(3).toNanos();

  /// How soon a waiting store looks again whether the cores are busy.
  static final long LOOK_AGAIN = Duration.ofMillis(1).toNanos();

  /// The larger burst of two periods counts, so a burst is forgotten within a second.
  private static final long PERIOD = Duration.ofMillis(500).toNanos();

  /// After so many groups in a row that are smaller than awaited, the burst is over.
  private static final int SMALL_GROUPS = 4;

  private final BooleanSupplier areCoresBusy;

  private int inThisPeriod;
  private int inLastPeriod;
  private long period;
  private long lastArrival;
  private int smallGroups;

  GroupCommitDelay(BooleanSupplier areCoresBusy) {
    this.areCoresBusy = areCoresBusy;
  }

  /// Called when an actor has joined the queue.
  ///
  /// @param actors the actors that wait or are being served, without the blocked ones
  void onArrival(int actors, long now) {
    long present = Math.floorDiv(now, PERIOD);
    if (present != period) {
      inLastPeriod = present == period + 1 ? inThisPeriod : 0;
      inThisPeriod = 0;
      period = present;
    }
    inThisPeriod = Math.max(inThisPeriod, actors);
    lastArrival = now;
  }

  /// Called when the store takes a group. The cores may be busy with other work than a burst.
  void onGroup(int actors) {
    smallGroups = actors < awaited() ? smallGroups + 1 : 0;
    if (smallGroups == SMALL_GROUPS) {
      smallGroups = 0;
      inThisPeriod = 0;
      inLastPeriod = 0;
    }
  }

  /// {@return the number of actors that the store waits for; 0 if there is no burst}
  int awaited() {
    int size = Math.max(inThisPeriod, inLastPeriod);
    return size < SMALLEST ? 0 : size / 4;
  }

  /// {@return how long the store waits before it asks again; at most 0 if it does not wait}
  long timeToWait(int ready, long now) {
    return ready < awaited() && areCoresBusy.getAsBoolean()
        ? Math.min(lastArrival + LONGEST_GAP - now, LOOK_AGAIN)
        : 0;
  }
}
