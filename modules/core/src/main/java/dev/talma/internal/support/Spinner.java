package dev.talma.internal.support;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/// Lets a platform thread check a condition in a short loop before it parks. To wake a parked
/// platform thread, the operating system needs much longer than an actor needs for a reply.
///
/// A spinning thread occupies a core. So only one thread spins at a time. After [#MAX_MISSES]
/// useless spins in a row, only every [#RETRY_EVERY]th call spins, until a spin is useful again.
public final class Spinner {
  /// The spinner of all systems of this class loader. With one core, a spin would only delay the
  /// thread that it waits for. The limit is long enough for the wake-up of that thread.
  public static final Spinner SHARED =
      new Spinner(
          Runtime.getRuntime().availableProcessors() > 1
              ? Duration.ofNanos(50_000)
              : Duration.ZERO);

  static final int MAX_MISSES = 4;
  static final int RETRY_EVERY = 32;

  private final long limitNanos;
  private final AtomicBoolean isTaken = new AtomicBoolean();

  /// The number of calls since the last useful spin. Only the thread that has set [#isTaken] uses
  /// this field.
  private long misses;

  /// @param limit the longest time of one spin
  Spinner(Duration limit) {
    this.limitNanos = limit.toNanos();
  }

  /// Spins until a condition is true. The caller must have checked its stack, see [StackReserve].
  ///
  /// @return false if the caller has to park
  public boolean await(BooleanSupplier condition) {
    if (limitNanos == 0 || isTaken.get() || !isTaken.compareAndSet(false, true)) {
      return false;
    }
    try {
      boolean isUseful =
          (misses < MAX_MISSES || misses % RETRY_EVERY == 0) && spin(condition, limitNanos);
      misses = isUseful ? 0 : misses + 1;
      return isUseful;
    } finally {
      isTaken.set(false);
    }
  }

  /// Spins without regard to other threads. {@return whether the condition became true in time}
  public static boolean spin(BooleanSupplier condition, long limitNanos) {
    long begin = System.nanoTime();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - begin > limitNanos) {
        return false;
      }
      Thread.onSpinWait();
    }
    return true;
  }
}
