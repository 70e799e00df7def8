package dev.talma.testkit;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Moves a virtual clock while a test system closes. The stop timeouts of actors run on the virtual
/// clock. If the clock stood still, an actor that does not stop would block the closing for ever.
final class ClockAdvancer implements AutoCloseable {
  private static final Duration BETWEEN_MOVES = Duration.ofMillis(100);

  private final CountDownLatch closed = new CountDownLatch(1);

  /// Starts an advancer, which moves the clock again and again until the advancer is closed.
  ///
  /// @param patience the wait before the first move, in real time
  /// @param increment how far the clock moves each time
  static ClockAdvancer start(VirtualTime time, Duration patience, Duration increment) {
    ClockAdvancer advancer = new ClockAdvancer();
    Thread.ofVirtual()
        .name("talma-clock-advancer")
        .start(() -> {
          Duration wait = patience;
          while (!advancer.awaitClosed(wait)) {
            time.advance(increment);
            wait = BETWEEN_MOVES;
          }
        });
    return advancer;
  }

  /// {@return an advancer that does nothing, for systems on real time}
  static ClockAdvancer idle() {
    return new ClockAdvancer();
  }

  private ClockAdvancer() {}

  private boolean awaitClosed(Duration patience) {
    try {
      return closed.await(patience.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      return true; // cannot happen: no other code has a reference to this thread
    }
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
