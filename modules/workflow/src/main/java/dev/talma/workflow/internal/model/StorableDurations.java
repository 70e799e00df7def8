package dev.talma.workflow.internal.model;

import java.time.Duration;

/// Keeps the times of waits within what a store can keep.
public final class StorableDurations {
  /// Longer waits are cut to this time, so that their deadlines can be stored.
  public static final Duration LONGEST = Duration.ofDays(100 * 365);

  private StorableDurations() {}

  /// {@return a wait from zero to [#LONGEST]}
  public static Duration bounded(Duration wait) {
    if (wait.isNegative()) {
      return Duration.ZERO;
    }
    return wait.compareTo(LONGEST) > 0 ? LONGEST : wait;
  }
}
