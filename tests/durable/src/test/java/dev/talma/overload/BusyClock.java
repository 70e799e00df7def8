package dev.talma.overload;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.talma.Cancellable;
import dev.talma.cluster.Cluster;
import dev.talma.internal.StoreActivity;
import dev.talma.internal.dispatch.Dispatcher;
import dev.talma.internal.dispatch.DispatcherActivity;
import dev.talma.spi.TimeSource;
import dev.talma.testkit.VirtualTime;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import jdk.management.VirtualThreadSchedulerMXBean;

/// A virtual clock for programs that block. It moves only while the queues of the stores, of the
/// dispatcher and of the JDK's virtual threads are empty, so a slow machine lets no timeout pass.
/// For the messages between nodes, call [#watch].
public final class BusyClock implements TimeSource {
  static final Duration STEP = Duration.ofMillis(100);

  private final VirtualTime time = new VirtualTime(Instant.now());
  private final VirtualThreadSchedulerMXBean scheduler =
      ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
  private final AtomicLong readings = new AtomicLong();
  private Activity atLastRest = new Activity(-1, List.of(), 0, 0);
  private List<? extends Cluster> nodes = List.of();

  /// Changes whenever a system reads this clock, calls its store, or talks to another node.
  private record Activity(long readings, List<OptionalLong> stores, long sent, long received) {}

  /// Lets this clock also wait for the messages between nodes, which must not lose any.
  void watch(List<? extends Cluster> members) {
    nodes = members;
  }

  @Override
  public long nanoTime() {
    readings.incrementAndGet();
    return time.nanoTime();
  }

  @Override
  public Instant now() {
    readings.incrementAndGet();
    return time.now();
  }

  @Override
  public Cancellable schedule(Duration delay, Runnable task) {
    return time.schedule(delay, task);
  }

  @Override
  public Cancellable scheduleAt(long due, Runnable task) {
    return time.scheduleAt(due, task);
  }

  @Override
  public Cancellable whenAdvanced(Duration delay, Runnable task) {
    return time.whenAdvanced(delay, task);
  }

  public long seconds() {
    return time.elapsed().toSeconds();
  }

  /// Blocks the calling thread until the clock has moved on.
  public void pass(Duration length) throws InterruptedException {
    var over = new CountDownLatch(1);
    Cancellable _ = time.schedule(length, over::countDown);
    Dispatcher.aboutToBlock();
    over.await();
    readings.incrementAndGet();
  }

  public void step() {
    step(STEP);
  }

  public void step(Duration length) {
    awaitRest();
    time.advance(length);
    awaitRest();
  }

  /// Moves the clock in steps until a condition holds, for at most an hour of virtual time.
  public void advanceUntil(String what, Duration step, BooleanSupplier condition) {
    long end = seconds() + 3_600;
    do {
      assertFalse(seconds() > end, () -> "An hour has passed while waiting until " + what);
      step(step);
    } while (!condition.getAsBoolean());
  }

  /// Waits until all work is done, or waits for this clock or for the test.
  public void awaitRest() {
    for (Activity seen = awaitEmptyQueues(); !seen.equals(atLastRest); seen = awaitEmptyQueues()) {
      atLastRest = seen;
      awaitUnblockedThreads();
    }
  }

  /// Work can pass from one queue to another during a check. So the activity has to be the same before
  /// and after the check.
  private Activity awaitEmptyQueues() {
    while (true) {
      Activity before = activity();
      if (before.stores.stream().allMatch(OptionalLong::isPresent)
          && before.sent == before.received
          && isSchedulerIdle()
          && DispatcherActivity.isIdle()
          && isSchedulerIdle()
          && before.equals(activity())) {
        return before;
      }
      pause();
    }
  }

  private Activity activity() {
    return new Activity(
        readings.get(),
        StoreActivity.stamps(this),
        nodes.stream().mapToLong(it -> it.clusterCounters().sent()).sum(),
        nodes.stream().mapToLong(it -> it.clusterCounters().received()).sum());
  }

  private boolean isSchedulerIdle() {
    return scheduler.getQueuedVirtualThreadCount() == 0
        && scheduler.getMountedVirtualThreadCount() == 0;
  }

  /// When a monitor becomes free, the next virtual thread reaches the scheduler through a queue of the
  /// JDK that no counter shows. So this method sends a thread through that queue, and waits for it.
  private static void awaitUnblockedThreads() {
    var monitor = new Object();
    var passed = new CompletableFuture<Boolean>();
    synchronized (monitor) {
      Thread marker =
          Thread.startVirtualThread(
              () -> {
                synchronized (monitor) {
                  passed.complete(true);
                }
              });
      while (marker.getState() != Thread.State.BLOCKED) {
        pause();
      }
    }
    boolean _ = passed.join();
  }

  private static void pause() {
    LockSupport.parkNanos(20_000);
    assertFalse(Thread.currentThread().isInterrupted(), "interrupted while the system was busy");
  }
}
