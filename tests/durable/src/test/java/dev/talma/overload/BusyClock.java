package dev.talma.overload;

import dev.talma.Cancellable;
import dev.talma.spi.TimeSource;
import dev.talma.testkit.VirtualTime;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import jdk.management.VirtualThreadSchedulerMXBean;

/// A virtual clock for programs that block. It moves only while no virtual thread and no thread of a
/// store can run, so a slow machine lets no timeout pass.
public final class BusyClock implements TimeSource {
  static final Duration STEP = Duration.ofMillis(100);

  /// A notified thread is `BLOCKED` until the operating system runs it.
  private static final Set<Thread.State> AT_WORK =
      Set.of(Thread.State.RUNNABLE, Thread.State.BLOCKED);

  private final VirtualTime time = new VirtualTime(Instant.now());
  private final VirtualThreadSchedulerMXBean scheduler =
      ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
  private final AtomicLong readings = new AtomicLong();

  @Override
  public long nanoTime() {
    readings.incrementAndGet();
    return time.nanoTime();
  }

  @Override
  public Instant now() {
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

  public long seconds() {
    return time.elapsed().toSeconds();
  }

  /// Blocks the calling thread until the clock has moved on.
  public void pass(Duration length) throws InterruptedException {
    var over = new CountDownLatch(1);
    Cancellable _ = time.schedule(length, over::countDown);
    over.await();
  }

  public void step() {
    step(STEP);
  }

  public void step(Duration length) {
    awaitRest();
    time.advance(length);
    awaitRest();
  }

  public void awaitRest() {
    for (int quiet = 0; quiet < 2; ) {
      long before = readings.get();
      LockSupport.parkNanos(20_000);
      quiet = isAtRest() && readings.get() == before ? quiet + 1 : 0;
    }
  }

  private boolean isAtRest() {
    var threads = new Thread[500];
    int count = Thread.currentThread().getThreadGroup().getParent().enumerate(threads);
    return scheduler.getMountedVirtualThreadCount() == 0
        && scheduler.getQueuedVirtualThreadCount() == 0
        && Stream.of(threads)
            .limit(count)
            .noneMatch(
                each ->
                    each.getName().startsWith("talma-store") && AT_WORK.contains(each.getState()));
  }
}
