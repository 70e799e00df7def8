package dev.talma.internal.support;

import dev.talma.Cancellable;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Runs a task regularly, in real time, as long as it has something to do. So an idle system has no
/// timer for it, and a clock that a test moves by hand does not see it.
///
/// *Threading*: any thread. The task runs in one virtual thread at a time.
public final class Ticker {
  private final Duration period;
  private final @Nullable ClassLoader loader;
  private final BooleanSupplier task;
  private final AtomicBoolean isOn = new AtomicBoolean();
  private volatile boolean isWanted;

  /// @param task returns whether it has to run again
  public Ticker(Duration period, @Nullable ClassLoader loader, BooleanSupplier task) {
    this.period = period;
    this.loader = loader;
    this.task = task;
  }

  /// Lets the task run at least once more.
  public void start() {
    if (!isWanted) {
      isWanted = true;
    }
    if (!isOn.get() && isOn.compareAndSet(false, true)) {
      try {
        Cancellable _ =
            RuntimeTimers.SHARED.schedule(
                period, () -> Threads.virtual("talma-ticker", loader, this::run).start());
      } catch (VirtualMachineError _) {
        isOn.set(false); // the next call tries again
      }
    }
  }

  private void run() {
    boolean goesOn = true;
    isWanted = false;
    try {
      goesOn = task.getAsBoolean();
    } finally {
      isOn.set(false);
      if (goesOn || isWanted) {
        start();
      }
    }
  }
}
