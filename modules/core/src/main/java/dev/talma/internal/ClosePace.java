package dev.talma.internal;

import java.util.HashMap;
import java.util.Map;

/// Decides whether the named actors of a closing system still fit into its timeout, if they stop one
/// after the other. All times are nanoseconds.
final class ClosePace {
  /// With fewer stops, the decision waits for a third of the timeout.
  private static final int ENOUGH = 20;

  private static final class OfType {
    int left;
    int stopped;
    long sum;
    long last;

    /// {@return the time of one stop} A single slow actor says little of the others.
    double usual() {
      return Math.min((double) last, (double) sum / Math.max(1, stopped));
    }
  }

  private final long timeout;
  private final Map<String, OfType> types = new HashMap<>();

  ClosePace(long timeout) {
    this.timeout = timeout;
  }

  private OfType of(String type) {
    return types.computeIfAbsent(type, _ -> new OfType());
  }

  /// Changes the number of actors that have still to stop.
  void add(String type, int count) {
    of(type).left += count;
  }

  /// Called when an actor has stopped alone.
  void stopped(String type, long took) {
    OfType known = of(type);
    known.stopped++;
    known.sum += took;
    known.last = took;
  }

  /// Whether the other actors of a type have to stop together.
  boolean isTooSlow(String type, long elapsed) {
    OfType own = of(type);
    if (elapsed < timeout / (own.stopped >= ENOUGH ? 10 : 3)) {
      return false;
    }
    // Late in the close, a type that has not begun counts as slow as this one.
    double unknown = elapsed > timeout / 2 ? own.usual() : 0;
    double needed =
        types.values().stream()
            .mapToDouble(it -> it.left * (it.stopped == 0 ? unknown : it.usual()))
            .sum();
    return elapsed + needed > 0.9 * timeout;
  }
}
