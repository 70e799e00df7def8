package dev.talma.internal.durable.admission;

import java.time.Duration;

/// The time that one type may spend on the search for its poison message, and the places of its
/// suspects. The time runs while a suspect has a place or waits for one.
///
/// For example, 16 suspects of 20 s each have to run alone. Three of them do so. Then the time is
/// over, and the other 13 start together with all work that was held back.
///
/// *Threading*: any thread. The same calls give the same results.
final class PoisonIsolationTimeBudget {
  /// This is real time: the clock of a test may stand still.
  static final long MAX_NANOS = Duration.ofMinutes(1).toNanos();

  /// So many suspects run side by side, before each of the remaining ones runs alone.
  static final int GROUP = 16;

  /// The kinds of places.
  enum Place {
    GROUP,
    ALONE
  }

  // The lock of this object guards the changes of these fields.
  private int suspects;
  private int inGroup;
  private volatile boolean hasLoner;
  private long since;
  private long used;

  /// Starts the time again, after another process may have crashed.
  synchronized void renew() {
    used = suspects == 0 ? 0 : used;
  }

  synchronized void arrive(long now) {
    since = suspects++ == 0 ? now : since;
  }

  synchronized void depart(long now) {
    used += --suspects == 0 ? now - since : 0;
  }

  synchronized boolean isOver(long now) {
    return used + (suspects == 0 ? 0 : now - since) >= MAX_NANOS;
  }

  /// {@return whether a suspect has got a place}
  synchronized boolean take(Place place) {
    boolean isFree = !hasLoner && (place == Place.ALONE || inGroup < GROUP);
    if (isFree) {
      hasLoner = place == Place.ALONE;
      inGroup += place == Place.GROUP ? 1 : 0;
    }
    return isFree;
  }

  synchronized void free(Place place) {
    hasLoner &= place != Place.ALONE;
    inGroup -= place == Place.GROUP ? 1 : 0;
  }

  /// Whether the other work of the type has to wait.
  boolean holdsBack(long now) {
    return hasLoner && !isOver(now);
  }

  /// {@return how many suspects may run; 0 if the type is not in isolation}
  synchronized int limit(long now) {
    return suspects == 0 || isOver(now) ? 0 : inGroup > 0 && !hasLoner ? GROUP : 1;
  }

  /// {@return how many suspects have no place}
  synchronized int waiting() {
    return suspects - inGroup - (hasLoner ? 1 : 0);
  }
}
