package dev.talma.internal;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Decides how many named actors stop together. Programs rely on the order, so they stop one after the
/// other, unless that would take more than 90 % of the timeout. All times are nanoseconds.
final class ShutdownBatchSizer {
  /// With fewer stops, the decision waits for a third of the timeout.
  private static final int ENOUGH = 20;

  private static final class OfType {
    int left;
    int stopped;
    long sum;

    /// The time of one stop. A single slow actor says little of the others.
    double usual;
  }

  private final Map<String, OfType> types = new HashMap<>();
  final long timeout;
  private @Nullable OfType stopping;
  private long stoppingSince;

  /// When the named actors have ceased to fit into the timeout; 0 while they fit.
  private long lateSince;

  ShutdownBatchSizer(long timeout) {
    this.timeout = timeout;
  }

  /// Changes the number of actors that have still to stop. Spawned actors have no type, and do not count.
  void add(@Nullable String type, int count) {
    if (type != null) {
      types.computeIfAbsent(type, _ -> new OfType()).left += count;
    }
  }

  /// Called when the last batch has ended. {@return how many actors of a type have to stop now} A batch is
  /// no larger than the time demands, because its actors may need each other, or the same service.
  int next(@Nullable String type, long elapsed) {
    if (stopping != null) {
      long took = elapsed - stoppingSince;
      stopping.sum += took;
      stopping.usual = Math.min((double) took, (double) stopping.sum / ++stopping.stopped);
    }
    OfType own = types.get(type);
    stopping = own;
    stoppingSince = elapsed;
    if (own == null || elapsed < timeout / (own.stopped >= ENOUGH ? 10 : 3)) {
      return 1;
    }
    // Late in the shutdown, a type that has not begun counts as slow as this one.
    double unknown = elapsed > timeout / 2 ? own.usual : 0;
    double needed =
        types.values().stream()
            .mapToDouble(it -> it.left * (it.stopped == 0 ? unknown : it.usual))
            .sum();
    if (lateSince == 0 && elapsed + needed > 0.9 * timeout) {
      lateSince = elapsed;
    }
    long goal = lateSince + (timeout - lateSince) / 2; // the rest is for the actors that stop later
    double wanted = Math.ceil(needed / Math.max(1.0, (double) (goal - elapsed)));
    // The older actors may all be quick. So batches of short stops grow gradually.
    double gradual = Math.pow(2, 1 + 40.0 * (elapsed - lateSince) / timeout);
    double size = own.usual * 40 > timeout ? wanted : Math.min(wanted, gradual);
    return lateSince == 0 ? 1 : Math.max(1, (int) size);
  }
}
