package dev.talma;

import dev.talma.internal.support.Nanos;
import dev.talma.plumbing.Pauses;
import dev.talma.plumbing.SafeToString;
import java.time.Duration;
import java.util.random.RandomGenerator;

/// How long an actor waits before each restart. The first wait is `min`. Each further wait is
/// `factor` times as long as the previous wait, up to `max`. Each wait becomes longer or shorter by
/// a random part of up to `jitter`, so actors that crashed at the same time do not restart at the
/// same time. If an actor runs without a crash for at least `max`, and for at least one second, its
/// next wait is `min` again.
///
/// @param min the first wait; if it is zero, the second wait is 1 ms
/// @param max the longest wait, before jitter. A wait of more than 73 years counts as 73 years
/// @param factor at least 1
/// @param jitter the part of the wait that is random, from 0 to 1
public record Backoff(Duration min, Duration max, double factor, double jitter) {
  private static final long FLOOR_NANOS = 1_000_000;

  /// Throws an exception if a value is out of range.
  public Backoff {
    if (min.isNegative() || max.compareTo(min) < 0 || !max.isPositive()) {
      throw new IllegalArgumentException(
          "A back-off goes from a wait that is not negative to a positive one that is not shorter,"
              + " but was given "
              + SafeToString.of(min)
              + " and "
              + SafeToString.of(max));
    }
    if (!(factor >= 1) || !(jitter >= 0 && jitter <= 1)) {
      throw new IllegalArgumentException(
          "The factor is at least 1 and the jitter from 0 to 1, but they are "
              + factor
              + " and "
              + jitter);
    }
  }

  /// {@return the default: 0, then 1 ms, then each wait twice as long as the previous wait, up to
  /// 10 s; with a jitter of 0.2}
  public static Backoff standard() {
    return new Backoff(Duration.ZERO, Duration.ofSeconds(10), 2, 0.2);
  }

  /// {@return waits that double from `min` to `max`, with a jitter of 0.2}
  ///
  /// @param min the first wait
  /// @param max the longest wait
  public static Backoff between(Duration min, Duration max) {
    return new Backoff(min, max, 2, 0.2);
  }

  /// {@return the same wait before each restart, without jitter}
  ///
  /// @param wait a positive duration
  public static Backoff fixed(Duration wait) {
    return new Backoff(wait, wait, 1, 0);
  }

  /// {@return how long to wait before a restart}
  ///
  /// @param crashes how many crashes came in a row before this one
  /// @param random the source of the random part
  public Duration delay(int crashes, RandomGenerator random) {
    if (crashes == 0 && min.isZero()) {
      return Duration.ZERO;
    }
    // if `min` is zero, the first crash has no wait, and the doubling begins with the second crash
    double first = (double) (min.isZero() ? FLOOR_NANOS : Nanos.of(min));
    int doublings = min.isZero() ? crashes - 1 : crashes;
    double nanos = Pauses.grown(first, factor, doublings, (double) Nanos.of(max));
    double spread = 1 + jitter * (2 * random.nextDouble() - 1);
    return Duration.ofNanos((long) (nanos * spread));
  }

  /// {@return how long an actor has to run without a crash until the next wait is `min` again}
  public Duration forgetAfter() {
    Duration second = Duration.ofSeconds(1);
    return max.compareTo(second) < 0 ? second : max;
  }
}
