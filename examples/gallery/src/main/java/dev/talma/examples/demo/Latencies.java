package dev.talma.examples.demo;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLongArray;

/// A histogram of durations, with eight intervals for each doubling of the duration. So the error
/// of a quantile is less than 10 %. Any thread may use this object.
final class Latencies {
  private static final int PER_DOUBLING = 8;
  private static final int LARGEST = 40 * PER_DOUBLING; // 18 minutes

  private final AtomicLongArray counts = new AtomicLongArray(LARGEST + 1);

  void add(Duration took) {
    long nanos = Math.max(1, took.toNanos());
    int index = (int) (PER_DOUBLING * (Math.log((double) nanos) / Math.log(2)));
    counts.incrementAndGet(Math.min(index, LARGEST));
  }

  /// {@return a quantile: for 0.99, the duration that 99 % of all durations do not exceed; zero if
  /// there are no durations}
  ///
  /// @param part the part of the durations, from 0 to 1
  Duration quantile(double part) {
    long all = 0;
    for (int i = 0; i <= LARGEST; i++) {
      all += counts.get(i);
    }
    long left = (long) Math.ceil(part * all);
    for (int i = 0; i <= LARGEST && left > 0; i++) {
      left -= counts.get(i);
      if (left <= 0) {
        return Duration.ofNanos((long) Math.pow(2, (i + 0.5) / PER_DOUBLING));
      }
    }
    return Duration.ZERO;
  }
}
