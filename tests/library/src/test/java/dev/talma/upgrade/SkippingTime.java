package dev.talma.upgrade;

import dev.talma.Cancellable;
import dev.talma.spi.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The machine's clock, which can skip a long time once. Timers of less than an hour ignore the
/// skip, so that no ask times out.
final class SkippingTime implements TimeSource {
  private static final Duration LONG = Duration.ofHours(1);

  private final Set<LongTimer> longTimers = ConcurrentHashMap.newKeySet();
  private volatile Duration skipped = Duration.ZERO;

  private record LongTimer(Instant due, Runnable task) {}

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public Instant now() {
    return Instant.now().plus(skipped);
  }

  @Override
  public Cancellable schedule(Duration delay, Runnable task) {
    if (delay.compareTo(LONG) < 0) {
      return TimeSource.system().schedule(delay, task);
    }
    LongTimer timer = new LongTimer(now().plus(delay), task);
    longTimers.add(timer);
    return () -> longTimers.remove(timer);
  }

  void skip(Duration time) {
    skipped = time;
    for (LongTimer timer : Set.copyOf(longTimers)) {
      if (!timer.due.isAfter(now()) && longTimers.remove(timer)) {
        timer.task.run();
      }
    }
  }
}
