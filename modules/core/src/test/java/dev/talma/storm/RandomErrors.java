package dev.talma.storm;

import java.util.SplittableRandom;

/// Throws random errors, as user code may do.
final class RandomErrors {
  private RandomErrors() {}

  static void any(SplittableRandom random) {
    switch (random.nextInt(6)) {
      case 0 -> throw new OutOfMemoryError("storm");
      case 1 -> throw new StackOverflowError("storm");
      case 2 -> throw new LinkageError("storm");
      case 3 -> throw new NoClassDefFoundError("storm");
      case 4 -> throw new IllegalStateException("storm");
      default -> Thread.currentThread().interrupt();
    }
  }
}
