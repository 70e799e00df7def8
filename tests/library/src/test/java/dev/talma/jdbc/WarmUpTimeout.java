package dev.talma.jdbc;

import java.time.Duration;

/// Lets a test decide whether a warm-up runs out of time, whatever the speed of the machine.
public final class WarmUpTimeout {
  private WarmUpTimeout() {}

  /// Sets the timeout, and lets the next start warm up again.
  public static void set(Duration timeout) {
    WarmUp.timeout = timeout;
    WarmUp.BEGUN.clear();
  }
}
