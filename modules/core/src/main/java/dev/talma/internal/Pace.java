package dev.talma.internal;

import java.util.List;
import java.util.stream.Stream;

/// Decides whether a request that has waited in a mailbox can still get its reply in time. It knows
/// how long the last requests of one class have taken at one actor, from their turn to their outcome.
///
/// No request is refused until the actor has worked twice for an asker that has gone meanwhile. So a
/// burst that fits is served whole. Afterwards, a request needs a margin. Without one, an overloaded
/// actor always takes the request that is about to expire.
///
/// @param times the last times, in nanoseconds, the newest last
/// @param misses how many requests were handled too late, up to [#OVERLOADED]
record Pace(List<Long> times, int misses) {
  static final Pace UNKNOWN = new Pace(List.of(), 0);

  private static final int KEPT = 8;
  private static final int OVERLOADED = 2;

  /// Whether a request has lost a part of its time that matters. No other request is refused.
  static boolean isLate(long timeout, long left) {
    return timeout - left > timeout / 8;
  }

  /// {@return the pace after a request with a time} A request that was cut off by its deadline would
  /// have needed longer. The margin then doubles the time that later requests must have.
  Pace after(long time, boolean isMissed) {
    return new Pace(
        Stream.concat(times.stream().skip(times.size() < KEPT ? 0 : 1), Stream.of(time)).toList(),
        Math.min(OVERLOADED, misses + (isMissed ? 1 : 0)));
  }

  Pace overloaded() {
    return new Pace(times, OVERLOADED);
  }

  boolean refuses(long timeout, long left) {
    if (!isLate(timeout, left) || times.size() < 2 || misses < OVERLOADED) {
      return false;
    }

    long slow = times.stream().sorted().toList().get(times.size() - 2); // one hang says nothing
    return left < Math.min(2 * slow + timeout / 50, (slow + timeout) / 2);
  }
}
