package dev.talma.durable.overload;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.talma.Cancellable;
import dev.talma.cluster.Cluster;
import dev.talma.internal.dispatch.Dispatcher;
import dev.talma.spi.TimeSource;
import dev.talma.testkit.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/// A virtual clock for programs that block. It moves only while the queues of the stores, of the
/// dispatcher and of the JDK's virtual threads are empty, so a slow machine lets no timeout pass.
/// For the messages between nodes, call [#watch].
public final class BusyClock implements TimeSource {
  static final Duration STEP = Duration.ofMillis(100);

  private final VirtualTime time = new VirtualTime(Instant.now());
  private final AtomicLong readings = new AtomicLong();
  private List<? extends Cluster> nodes = List.of();
  private final RestDetector rest = new RestDetector(this, readings::get, () -> nodes);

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
    Dispatcher.prepareToBlock();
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
    rest.await();
  }
}
