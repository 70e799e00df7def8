package dev.talma.internal.support;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/// Runs a task regularly, as long as it has something to do. So an idle system has no timer for it.
///
/// *Threading*: any thread. The task runs in one virtual thread at a time.
public final class OnDemandPeriodicTask {
  private final Duration period;
  private final BackgroundWorkClock clock;
  private final BooleanSupplier task;
  private final AtomicBoolean isOn = new AtomicBoolean();
  private volatile boolean isWanted;

  /// @param task returns whether it has to run again
  public OnDemandPeriodicTask(Duration period, BackgroundWorkClock clock, BooleanSupplier task) {
    this.period = period;
    this.clock = clock;
    this.task = task;
  }

  /// Lets the task run at least once more.
  public void start() {
    if (!isWanted) {
      isWanted = true;
    }
    if (!isOn.get() && isOn.compareAndSet(false, true)) {
      try {
        clock.schedule(period, this::run);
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
