package dev.talma.verification.badday;

import java.time.Duration;

/// What happens on a day.
enum Event {
  NONE(0),
  SHORT_OUTAGE(30),
  LONG_OUTAGE(3_600),
  SHORT_HANG(30),
  LONG_HANG(3_600),
  LOST_ANSWERS(180),
  /// The bank declines the first card of each customer, who then tries again.
  DECLINE(0),
  CANCELLATION(0),
  /// The refunds are for charges that have never arrived.
  CANCELLATION_IN_OUTAGE(30),
  /// The refunds are for charges without a result.
  CANCELLATION_WITH_LOST_ANSWERS(30),
  BURST_AT_POOL(0),
  RESTART(0);

  final Duration length;

  Event(int seconds) {
    length = Duration.ofSeconds(seconds);
  }

  boolean cancels() {
    return this == CANCELLATION
        || this == CANCELLATION_IN_OUTAGE
        || this == CANCELLATION_WITH_LOST_ANSWERS;
  }
}
