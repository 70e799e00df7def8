package dev.talma.otp;

import java.time.Duration;
import java.time.temporal.ChronoUnit;

/// Formats durations for logs and exceptions, in the same way as the core.
final class TimeText {
  private TimeText() {}

  /// {@return the duration as text: `200 ms`, `1.5 s`, `2 h 5 min`}
  static String of(Duration time) {
    if (time.isNegative()) {
      return "-" + of(time.negated());
    }
    if (!time.isZero() && time.compareTo(Duration.ofSeconds(1)) < 0) {
      return Math.max(1, time.toMillis()) + " ms";
    }
    String iso = time.truncatedTo(ChronoUnit.MILLIS).toString(); // such as PT2H5M
    return iso.substring(2).replace("H", " h ").replace("M", " min ").replace("S", " s").strip();
  }
}
