package dev.talma.verification.chaos;

import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.stream.LongStream;

/// The options of the chaos tests, from system properties.
final class ChaosOptions {
  private static final int ROUNDS = 10;

  private ChaosOptions() {}

  /// {@return whether all scenarios run, with ten rounds each}
  static boolean isFull() {
    return System.getProperty("talma.chaos", "").equals("full");
  }

  /// Waits until the given time.
  ///
  /// @param nanos the time, by [System#nanoTime()]
  static void awaitMoment(long nanos) {
    Await.until("the time is over", Duration.ofMinutes(1), () -> System.nanoTime() - nanos > 0);
  }

  /// {@return a seed for each round; `-Dtalma.seed=N` sets the first seed}
  static LongStream seeds() {
    long first = Long.getLong("talma.seed", System.nanoTime() % 1_000_000);
    return LongStream.range(
        first, first + Integer.getInteger("talma.rounds", isFull() ? ROUNDS : 1));
  }
}
