package dev.talma.internal.support;

import dev.talma.Cancellable;
import dev.talma.spi.TimeSource;
import java.time.Duration;
import java.util.Objects;

/// The machine's clock and timers, for the user's code. Each task runs on its own virtual thread,
/// so a slow task does not delay other tasks. The runtime itself uses [RuntimeTimers].
public final class UserCodeTimers implements TimeSource {
  /// The only instance.
  public static final UserCodeTimers INSTANCE = new UserCodeTimers();

  private UserCodeTimers() {}

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public Cancellable schedule(Duration delay, Runnable task) {
    Objects.requireNonNull(task, "task");
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    return RuntimeTimers.SHARED.schedule(
        delay, () -> VirtualThreads.virtual("talma-timer", loader, task).start());
  }
}
