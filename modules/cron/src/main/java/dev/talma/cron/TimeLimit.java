package dev.talma.cron;

import dev.talma.Cancellable;
import dev.talma.Context;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/// Interrupts and fails each attempt of a job that takes too long.
record TimeLimit(String name, Duration timeout, Cron.Job code) implements Cron.Job {
  TimeLimit {
    Objects.requireNonNull(code, "code");
    if (!timeout.isPositive()) {
      throw new IllegalArgumentException(
          "The time limit of the job %s must be positive, not %s".formatted(name, timeout));
    }
  }

  @Override
  public void run(Instant due, Context<?> ctx) throws Exception {
    var attempt = new Attempt();
    Cancellable timer = ctx.system().settings().timeSource().schedule(timeout, attempt::interrupt);
    Exception failure = null;
    boolean isLate;
    try {
      code.run(due, ctx);
    } catch (Exception thrown) {
      failure = thrown;
    } finally {
      timer.cancel();
      isLate = attempt.end();
    }
    if (isLate) {
      var late =
          new TimeoutException(
              "The job %s has not finished within its time limit of %s".formatted(name, timeout));
      Optional.ofNullable(failure).ifPresent(late::addSuppressed); // shows where the job was
      throw late;
    }
    if (failure != null) {
      throw failure;
    }
  }

  /// The lock keeps an interrupt from reaching the next run.
  private static final class Attempt {
    private final Thread thread = Thread.currentThread();
    private boolean hasEnded;
    private boolean isLate;

    synchronized void interrupt() {
      if (!hasEnded) {
        isLate = true;
        thread.interrupt();
      }
    }

    /// {@return whether the attempt was interrupted}
    synchronized boolean end() {
      hasEnded = true;
      if (isLate) {
        boolean _ = Thread.interrupted();
      }
      return isLate;
    }
  }
}
