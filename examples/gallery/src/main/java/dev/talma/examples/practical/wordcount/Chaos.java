package dev.talma.examples.practical.wordcount;

import java.util.SplittableRandom;

/// Makes workers crash. Whether a worker crashes depends only on the seed, the chunk and the
/// attempt, and not on the speed of the threads. So the same seed always causes the same crashes.
///
/// @param seed the seed of the random numbers
/// @param chance the probability, from 0 to 1, that an attempt to count a chunk ends in a crash
record Chaos(long seed, double chance) {
  private static final Moment[] MOMENTS = Moment.values();

  /// The moment at which a worker crashes.
  enum Moment {
    /// The worker has done nothing yet.
    BEFORE_COUNTING,
    /// The worker has counted, but has not replied.
    BEFORE_ANSWERING,
    /// The worker has replied. The program must not add the worker's count twice.
    AFTER_ANSWERING
  }

  /// {@return a chaos in which no worker crashes}
  static Chaos none() {
    return new Chaos(0, 0);
  }

  /// {@return the random crashes for a seed}
  static Chaos of(long seed) {
    return new Chaos(seed, 0.15);
  }

  /// Throws an exception if the worker has to crash at this moment.
  void strike(Moment moment, long chunk, int attempt) {
    if (chance == 0) {
      return;
    }
    var random = new SplittableRandom(seed).split();
    random = new SplittableRandom(random.nextLong() + chunk);
    random = new SplittableRandom(random.nextLong() + attempt);
    if (random.nextDouble() < chance && MOMENTS[random.nextInt(MOMENTS.length)] == moment) {
      throw new Struck(moment, chunk, attempt);
    }
  }

  /// A crash on purpose.
  static final class Struck extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Struck(Moment moment, long chunk, int attempt) {
      super("chaos: " + moment + ", chunk " + chunk + ", attempt " + attempt);
    }
  }
}
