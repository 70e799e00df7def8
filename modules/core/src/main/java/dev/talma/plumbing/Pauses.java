package dev.talma.plumbing;

import java.time.Duration;

/// Computes the pauses of an exponential backoff, without jitter. A number may have any unit of time.
/// It is exact up to 2^53, which is 104 days in nanoseconds.
public final class Pauses {
  private Pauses() {}

  /// {@return the pause after `first` has grown by a factor several times, but at most `max`}
  public static double grown(double first, double factor, int times, double max) {
    return Math.min(first * Math.pow(factor, times), max);
  }

  /// {@return the pause after `first` has doubled several times, but at most `max`}
  public static long doubled(long first, int times, long max) {
    return (long) grown((double) first, 2, times, (double) max);
  }

  /// {@return twice the pause, but at most `max`}
  public static long next(long pause, long max) {
    return doubled(pause, 1, max);
  }

  /// {@return twice the pause, but at most `max`}
  public static Duration next(Duration pause, Duration max) {
    return Duration.ofNanos(next(pause.toNanos(), max.toNanos()));
  }
}
