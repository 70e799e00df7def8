package dev.talma.internal;

import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/// Decides whether a request that has waited in a mailbox can still get its reply in time. It knows
/// how long the last requests of one class have taken at one actor, from their turn to their outcome.
///
/// No request is refused until the actor has worked twice within [#EVIDENCE_NANOS] for an asker that
/// has gone meanwhile. So a burst that fits is served whole. Afterwards, a request needs a margin.
/// Without one, an overloaded actor always takes the request that is about to expire.
///
/// The margin prevents further misses. So while the actor has not caught up since its last miss, a
/// refusal is evidence, too. Otherwise a lasting overload would cost two more misses each time.
///
/// @param times the last times, in nanoseconds, the newest last
/// @param misses when the last two requests were handled too late, the newest last
/// @param isBehind whether each request since the last miss was late
/// @param refusal when a request was last refused while the actor was behind
record LoadSheddingPolicy(
    List<Long> times, List<Long> misses, boolean isBehind, OptionalLong refusal) {
  static final LoadSheddingPolicy UNKNOWN =
      new LoadSheddingPolicy(List.of(), List.of(), false, OptionalLong.empty());

  /// How long a sign of overload counts.
  static final long EVIDENCE_NANOS = 10_000_000_000L;

  private static final int KEPT = 8;
  private static final int OVERLOADED = 2;

  /// Whether a request has lost a part of its time that matters. No other request is refused.
  static boolean isLate(long timeout, long left) {
    return timeout - left > timeout / 8;
  }

  private static List<Long> append(List<Long> list, long value, int max) {
    return Stream.concat(list.stream().skip(list.size() < max ? 0 : 1), Stream.of(value)).toList();
  }

  /// {@return the policy after a request with a time} A request that was cut off by its deadline
  /// would have needed longer. The margin then doubles the time that later requests must have.
  LoadSheddingPolicy after(long time, boolean isMissed, long now) {
    return new LoadSheddingPolicy(
        append(times, time, KEPT),
        isMissed ? append(misses, now, OVERLOADED) : misses,
        isBehind || isMissed,
        refusal);
  }

  /// {@return the policy when the actor reaches a request that is not late}
  LoadSheddingPolicy caughtUp() {
    return isBehind ? new LoadSheddingPolicy(times, misses, false, OptionalLong.empty()) : this;
  }

  /// {@return the policy after a request was refused for its margin}
  LoadSheddingPolicy refused(long now) {
    return isBehind ? new LoadSheddingPolicy(times, misses, true, OptionalLong.of(now)) : this;
  }

  boolean isOverloaded(long now) {
    return (misses.size() == OVERLOADED && now - misses.getFirst() < EVIDENCE_NANOS)
        || (refusal.isPresent() && now - refusal.getAsLong() < EVIDENCE_NANOS);
  }

  /// Whether a request has less time left than an overloaded actor asks for.
  boolean lacksMargin(long timeout, long left) {
    if (!isLate(timeout, left) || times.size() < 2) {
      return false;
    }
    long slow = times.stream().sorted().toList().get(times.size() - 2); // one hang says nothing
    return left < Math.min(2 * slow + timeout / 50, (slow + timeout) / 2);
  }
}
