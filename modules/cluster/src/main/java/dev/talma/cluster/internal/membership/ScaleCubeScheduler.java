package dev.talma.cluster.internal.membership;

import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.scheduler.Scheduler;

/// Runs the tasks of ScaleCube on the thread of a [MembershipEventLoop]. So ScaleCube needs no
/// threads of its own, and ends with the loop.
final class ScaleCubeScheduler implements Scheduler, Scheduler.Worker {
  private final MembershipEventLoop loop;

  ScaleCubeScheduler(MembershipEventLoop loop) {
    this.loop = loop;
  }

  @Override
  public Disposable schedule(Runnable task) {
    return schedule(task, 0, TimeUnit.NANOSECONDS);
  }

  @Override
  public Disposable schedule(Runnable task, long delay, TimeUnit unit) {
    Future<?> later = loop.after(Duration.ofNanos(unit.toNanos(delay)), task);
    return () -> later.cancel(false);
  }

  /// Counts each period from the run before. At a fixed rate, a process would make up for all
  /// missed probes at once after a pause.
  @Override
  public Disposable schedulePeriodically(Runnable task, long delay, long period, TimeUnit unit) {
    Disposable.Swap next = Disposables.swap();
    Runnable again =
        new Runnable() {
          @Override
          public void run() {
            next.replace(schedule(this, period, unit)); // first, so that no error ends the runs
            task.run();
          }
        };
    next.replace(schedule(again, delay, unit));
    return next;
  }

  @Override
  public Worker createWorker() {
    return this;
  }

  @Override
  public void dispose() {}
}
