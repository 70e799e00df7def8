package dev.talma.cluster;

import java.time.Duration;

/// Keeps the times of the settings within what a deadline in nanoseconds can hold.
final class SettingDurations {
  private static final Duration LONGEST = Duration.ofDays(73 * 365);

  private SettingDurations() {}

  /// {@return a time of at most 73 years}
  static Duration bounded(Duration time) {
    return time.compareTo(LONGEST) > 0 ? LONGEST : time;
  }
}
