package dev.talma.durable.bank;

import dev.talma.Cancellable;
import dev.talma.spi.TimeSource;
import java.time.Duration;
import java.time.Instant;

/// A clock that runs five times as fast as that of the machine. So a test with real threads and
/// sockets can keep the default timeouts, retries and searches.
public final class FastClock implements TimeSource {
  private static final int SPEED = 5;

  private final long origin = System.nanoTime();
  private final Instant start = Instant.now();

  @Override
  public long nanoTime() {
    return (System.nanoTime() - origin) * SPEED;
  }

  @Override
  public Instant now() {
    return start.plusNanos(nanoTime());
  }

  @Override
  public Cancellable schedule(Duration delay, Runnable task) {
    return TimeSource.system().schedule(delay.dividedBy(SPEED).plusNanos(1), task);
  }
}
