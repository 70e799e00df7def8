package dev.talma.internal;

import java.util.HashMap;
import java.util.Map;

/// Decides whether the named actors of a system still fit into its shutdown timeout, if they stop
/// one after the other. All times are nanoseconds.
final class ShutdownBatchSizer {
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

  /// When the named actors should have ended; 0 while they fit.
  private long goal;

  private long goalSetAt;

  private final Map<String, OfType> types = new HashMap<>();

  ShutdownBatchSizer(long timeout) {
    this.timeout = timeout;
  }

  private OfType of(String type) {
    return types.computeIfAbsent(type, _ -> new OfType());
  }

  /// Changes the number of actors that have still to stop.
  void add(String type, int count) {
    of(type).left += count;
  }

  /// Called when an actor or a batch has stopped.
  void onStopped(String type, long took) {
    OfType known = of(type);
    known.stopped++;
    known.sum += took;
    known.last = took;
  }

  /// {@return how many actors of a type have to stop together now} A batch is no larger than the
  /// time demands, because its actors may need each other, or the same external service.
  int batch(String type, long elapsed) {
    OfType own = of(type);
    if (elapsed < timeout / (own.stopped >= ENOUGH ? 10 : 3)) {
      return 1;
    }
    // Late in the shutdown, a type that has not begun counts as slow as this one.
    double unknown = elapsed > timeout / 2 ? own.usual() : 0;
    double needed =
        types.values().stream()
            .mapToDouble(it -> it.left * (it.stopped == 0 ? unknown : it.usual()))
            .sum();
    if (goal == 0 && elapsed + needed > 0.9 * timeout) {
      goalSetAt = elapsed;
      goal = elapsed + (timeout - elapsed) / 2; // the rest is for the actors that stop later
    }
    double wanted = Math.ceil(needed / Math.max(1.0, (double) (goal - elapsed)));
    // The older actors may all be quick. So batches of short stops grow gradually.
    double most =
        own.usual() * 40 > timeout
            ? wanted
            : Math.pow(2, 1 + 40.0 * (elapsed - goalSetAt) / timeout);
    return goal == 0 ? 1 : Math.max(1, (int) Math.min(wanted, most));
  }
}
