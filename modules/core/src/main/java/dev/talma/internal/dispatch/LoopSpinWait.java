package dev.talma.internal.dispatch;

import dev.talma.internal.support.Spinner;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/// Lets a loop actor spin briefly before it waits. Two loops that each have a core then exchange
/// messages without thread switches, which cost more than the rest of a message.
///
/// A spin occupies a carrier thread. So a loop spins only while no other virtual thread needs one,
/// and rarely if its spins fail.
///
/// Each loop has a *score*, which is a number and not an object, to keep idle loops small. Above 0,
/// it is the number of spins that may fail before the loop stops spinning. Below 0, it counts the
/// waits until the next *trial*, which is the spin with the score 0.
public final class LoopSpinWait {
  /// The score of a new loop. A loop with few messages never spins.
  public static final short FIRST_SCORE = -64;

  static final short AFTER_FAILURE = -1_024;
  static final short AFTER_NO_FREE_CORE = -16;
  static final int CREDIT = 4;
  static final int MAX_SCORE = 16;

  private static final long SPIN_NANOS = 3_000;

  /// In a trial, another core first has to wake up and to take the partner.
  private static final long TRIAL_NANOS = 30_000;

  private static final int CORES =
      Math.min(Runtime.getRuntime().availableProcessors(), Dispatcher.SHARED.slots.length);

  private static final LongSupplier WAITING_THREADS = Dispatcher.SHARED.carriers.queues::threads;

  /// The result of a call of [#spin].
  public enum Result {
    SUCCESS,
    FAILURE,
    NO_SPIN
  }

  private LoopSpinWait() {}

  /// Spins until a condition is true, if the score of the loop allows it and a core is free.
  public static Result spin(short score, BooleanSupplier condition) {
    long limit = limitNanos(score, CORES, WAITING_THREADS);
    if (limit == 0) {
      return Result.NO_SPIN;
    }
    return Spinner.spin(condition, limit) ? Result.SUCCESS : Result.FAILURE;
  }

  /// {@return how long a loop may spin; 0 if it may not}
  ///
  /// @param waiting counts the virtual threads that wait for a carrier. In a trial, one of them is
  ///   most likely the partner that the loop has just woken
  static long limitNanos(short score, int cores, LongSupplier waiting) {
    if (score < 0 || cores == 1 || waiting.getAsLong() > (score == 0 ? 1 : 0)) {
      return 0;
    }
    return score == 0 ? TRIAL_NANOS : SPIN_NANOS;
  }

  /// {@return the score of a loop after a call of [#spin]}
  public static short scoreAfter(short score, Result result) {
    if (score < 0) {
      return (short) (score + 1);
    }
    if (result == Result.SUCCESS) {
      return (short) Math.min(score + CREDIT, MAX_SCORE);
    }
    if (result == Result.FAILURE) {
      return score > 1 ? (short) (score - 1) : AFTER_FAILURE;
    }
    return score > 0 ? 0 : AFTER_NO_FREE_CORE;
  }
}
