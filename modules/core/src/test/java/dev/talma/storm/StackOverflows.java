package dev.talma.storm;

import java.util.SplittableRandom;

/// Recurses until the stack overflows, and makes [RandomCalls] at many levels shortly before the
/// overflow. Some levels of the recursion catch the error, and may then make more calls.
final class StackOverflows {
  /// The number of levels directly before the overflow in which this class makes calls.
  private static final int CALLING = 4_000;

  private static final int STEP = 150;

  private final RandomCalls calls;
  private final SplittableRandom random;
  private int reached;

  StackOverflows(RandomCalls calls, SplittableRandom random) {
    this.calls = calls;
    this.random = random;
  }

  void go() {
    try {
      sink(Integer.MAX_VALUE);
    } catch (StackOverflowError end) {
      sink(Math.max(0, reached - random.nextInt(CALLING)));
    }
  }

  private void sink(int levels) {
    if (levels > 0) {
      reached++;
      sink(levels - 1);
    } else {
      act();
    }
  }

  private void act() {
    if (random.nextInt(6) > 0) {
      callAndGoOn();
      return;
    }
    try {
      callAndGoOn();
    } catch (VirtualMachineError | LinkageError caught) {
      if (random.nextBoolean()) {
        calls.any();
      }
    }
  }

  private void callAndGoOn() {
    calls.any();
    sink(random.nextInt(STEP));
  }
}
