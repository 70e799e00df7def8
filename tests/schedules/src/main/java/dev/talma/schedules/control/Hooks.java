package dev.talma.schedules.control;

import static dev.talma.schedules.control.Schedule.SCHEDULER;

import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// The methods that woven code calls. A method that replaces a call has the receiver of that call as
/// its first parameter.
public final class Hooks {
  private Hooks() {}

  // --- points and locks

  public static void pass(int point) {
    SCHEDULER.pass(point);
  }

  public static void passPlainPoint(int point) {
    SCHEDULER.passPlainPoint(point);
  }

  public static void beginClassInitializer() {
    SCHEDULER.classInitializers++;
  }

  public static void endClassInitializer() {
    SCHEDULER.classInitializers--;
  }

  public static void enterMonitor(Object monitor) {
    SCHEDULER.enterMonitor(monitor);
  }

  public static void exitMonitor(Object monitor) {
    SCHEDULER.exitMonitor(monitor);
  }

  public static void lockAcquired(Object lock, String kind) {
    ControlledThread thread = SCHEDULER.current();
    if (thread != null) {
      SCHEDULER.lockOrder.acquired(thread, lock, kind);
    }
  }

  public static void lockReleased(Object lock) {
    ControlledThread thread = SCHEDULER.current();
    if (thread != null) {
      SCHEDULER.lockOrder.released(thread, lock);
    }
  }

  public static void timedWait(TimeUnit unit, Object monitor, long time)
      throws InterruptedException {
    if (time > 0) {
      SCHEDULER.awaitNotification(monitor, unit.toNanos(time));
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
    }
  }

  public static void notifyOneWaiter(Object monitor) {
    List<ControlledThread> waiters = waitersOf(monitor);
    if (!waiters.isEmpty()) {
      waiters.get(Schedule.pick(waiters.size())).waitsOn = null;
    }
  }

  public static void notifyAllWaiters(Object monitor) {
    waitersOf(monitor).forEach(waiter -> waiter.waitsOn = null);
  }

  private static List<ControlledThread> waitersOf(Object monitor) {
    return SCHEDULER.threads.stream().filter(thread -> thread.waitsOn == monitor).toList();
  }

  // --- threads

  public static void spin() {
    SCHEDULER.spin();
  }

  public static boolean isVirtual(Thread thread) {
    return thread.isVirtual() && !Schedule.current().platformThreads.contains(thread);
  }

  public static Thread.State getState(Thread thread) {
    for (ControlledThread each : SCHEDULER.threads) {
      if (each.thread == thread && (each.blockedOn != null || each.waitsOn != null)) {
        return Thread.State.BLOCKED;
      }
    }
    return thread.getState();
  }

  /// Replaces the constructor of the library's platform threads, which no scheduler could control.
  public static Thread newSharedThread(String name, Runnable task) {
    Thread thread = Schedule.platformThread(name, task);
    Schedule.current().sharedThreads.add(thread);
    return thread;
  }

  public static boolean isOnSharedThread() {
    return Schedule.current().sharedThreads.contains(Thread.currentThread());
  }

  // --- time and chance

  public static long nanoTime() {
    return SCHEDULER.nanoTime();
  }

  public static long currentTimeMillis() {
    return SCHEDULER.epochNanos() / VirtualClock.MILLISECOND;
  }

  public static Random random() {
    return Schedule.current().randomOfLibrary;
  }

  public static Executor delayedExecutor(long delay, TimeUnit unit, Executor executor) {
    return task -> {
      var _ = startAfter(unit.toNanos(delay), () -> executor.execute(task));
    };
  }

  public static <T> CompletableFuture<T> orTimeout(
      CompletableFuture<T> future, long time, TimeUnit unit) {
    return unlessDone(
        future, unit.toNanos(time), () -> future.completeExceptionally(new TimeoutException()));
  }

  public static <T> CompletableFuture<T> completeOnTimeout(
      CompletableFuture<T> future, T value, long time, TimeUnit unit) {
    return unlessDone(future, unit.toNanos(time), () -> future.complete(value));
  }

  private static <T> CompletableFuture<T> unlessDone(
      CompletableFuture<T> future, long nanos, Runnable task) {
    Future<?> timer = startAfter(nanos, task);
    var _ = future.whenComplete((_, _) -> timer.cancel(false));
    return future;
  }

  /// The task may run woven code, so it needs a controlled thread instead of the carrier.
  private static Future<?> startAfter(long nanos, Runnable task) {
    return SCHEDULER.schedule(
        () -> SCHEDULER.virtualThreads.unstarted("delayed", task).start(), nanos);
  }
}
