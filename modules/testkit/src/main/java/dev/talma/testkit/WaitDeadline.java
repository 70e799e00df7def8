package dev.talma.testkit;

import dev.talma.plumbing.SafeToString;
import java.time.Duration;
import java.time.format.DateTimeParseException;

/// The time limit of one wait, in real time.
final class WaitDeadline {
  private static final Duration LONGEST = Duration.ofDays(365);

  /// The default time limit of a wait.
  static final Duration DEFAULT = standard(System.getProperty("talma.patience", "PT3S"));

  /// The line that follows the text of a timeout.
  static final String ADVICE =
      "\n  To wait longer, as in a debugger, set -Dtalma.patience=PT1H, unless the test sets its own patience";

  private final long begin = System.nanoTime();
  private final long limit;

  private WaitDeadline(long limit) {
    this.limit = limit;
  }

  static WaitDeadline atMost(Duration patience) {
    return new WaitDeadline(bounded(patience).toNanos());
  }

  /// Refuses a limit that is not positive.
  ///
  /// @return the limit, at most 365 days
  static Duration check(Duration patience) {
    if (!patience.isPositive()) {
      throw new IllegalArgumentException(
          "Patience must be positive, but is " + SafeToString.of(patience));
    }
    return bounded(patience);
  }

  long nanosLeft() {
    return Math.max(0, limit - (System.nanoTime() - begin));
  }

  boolean isOver() {
    return nanosLeft() == 0;
  }

  /// {@return the time since the start of the wait, as text}
  String soFar() {
    return SafeToString.of(Duration.ofNanos(System.nanoTime() - begin));
  }

  /// {@return the time limit, as text}
  String limit() {
    return SafeToString.of(Duration.ofNanos(limit));
  }

  private static Duration bounded(Duration patience) {
    return patience.compareTo(LONGEST) > 0 ? LONGEST : patience;
  }

  private static Duration standard(String property) {
    try {
      return check(Duration.parse(property));
    } catch (DateTimeParseException | IllegalArgumentException e) {
      throw new IllegalStateException(
          "The system property talma.patience must be a positive ISO-8601 duration such as PT10S,"
              + " but is \""
              + property
              + "\"",
          e);
    }
  }
}
