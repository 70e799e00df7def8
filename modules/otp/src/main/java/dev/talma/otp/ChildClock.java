package dev.talma.otp;

import dev.talma.spi.TimeSource;

/// The clock with which a supervisor measures how long its children run. The clock stands still
/// while the supervisor stops and starts children for a restart.
final class ChildClock {
  private final TimeSource time;

  /// The total time for which the clock has stood still, in nanoseconds.
  private long paused;

  private boolean isPaused;
  private long pausedSince;

  ChildClock(TimeSource time) {
    this.time = time;
  }

  /// {@return the present time of this clock, in nanoseconds}
  long now() {
    return (isPaused ? pausedSince : time.nanoTime()) - paused;
  }

  /// {@return the time that this clock showed when the time source showed `nanoTime`, in
  /// nanoseconds}
  long at(long nanoTime) {
    long now = now();
    return now - Math.max(0, now - (nanoTime - paused));
  }

  /// Stops this clock while the supervisor stops and starts children.
  void pause() {
    pausedSince = time.nanoTime();
    isPaused = true;
  }

  /// Lets this clock run again.
  void resume() {
    paused += time.nanoTime() - pausedSince;
    isPaused = false;
  }
}
