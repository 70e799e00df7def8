package dev.talma.internal.dispatch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs admissions in a pool with one thread, which reads its queues as a carrier does.
@Tag("OV-10")
class VirtualThreadStarvationGuardTest {
  private static final long SECOND = 1_000_000_000;

  private final ForkJoinPool pool =
      new ForkJoinPool(1, ForkJoinPool.defaultForkJoinWorkerThreadFactory, null, true);
  private final VirtualThreadStarvationGuard queues = new VirtualThreadStarvationGuard(pool);
  private final AtomicInteger pending = new AtomicInteger();
  private final Semaphore gate = new Semaphore(0);
  private final List<String> turns = new CopyOnWriteArrayList<>();

  @AfterEach
  void close() {
    gate.release();
    pool.close();
  }

  /// Keeps the carrier until the gate opens, and then runs code on it.
  private void holdCarrier(Runnable then) {
    var isHeld = new CompletableFuture<Boolean>();
    pool.execute(() -> {
      isHeld.complete(true);
      gate.acquireUninterruptibly();
      then.run();
    });
    isHeld.join();
  }

  private void submitLogins(int count) {
    for (int i = 0; i < count; i++) {
      pool.execute(() -> {
        long end = System.nanoTime() + 10 * CarrierFairShare.LONG_TURN_NANOS;
        await(() -> System.nanoTime() - end > 0);
        turns.add("login");
      });
    }
  }

  /// The limit of the test method ends a wait that fails.
  private static void await(BooleanSupplier condition) {
    while (!condition.getAsBoolean() && !Thread.currentThread().isInterrupted()) {
      Thread.yield();
    }
  }

  @Test
  void longTurnEndsItsAdmissionAndVoidsTheQueuedOnes() {
    holdCarrier(() -> {
      for (int loop = 0; loop < 3; loop++) {
        queues.admitOutsiders(pending);
      }
      var _ = ForkJoinTask.adapt(() -> turns.add("actor")).fork();
    });
    submitLogins(3);
    gate.release();
    await(() -> turns.size() == 4);
    assertEquals(List.of("login", "actor", "login", "login"), turns);
  }

  @Test
  void eachAdmissionReportsTheQueueOfItsCarrierAlsoIfItIsVoid() {
    holdCarrier(() -> {
      for (int loop = 0; loop < 3; loop++) {
        queues.admitOutsiders(pending);
        var _ = ForkJoinTask.adapt(() -> turns.add("queue " + queues.lastQueueLength())).fork();
      }
    });
    submitLogins(1);
    gate.release();
    await(() -> turns.size() == 4);
    assertEquals(List.of("login", "queue 4", "queue 2", "queue 0"), turns);
  }

  @Test
  void ownAdmissionsAreNoThreadsBeforeTheCaller() {
    holdCarrier(() -> {});
    submitLogins(3);
    queues.admitOutsiders(pending);
    queues.admitAndSteal(pending);
    assertEquals(2, pending.get());
    assertEquals(3, queues.threadsPerCarrier(pending.get()));
    gate.release();
    await(pool::isQuiescent);
    assertEquals(0, pending.get());
  }

  @Test
  void admissionFromOutsideIsRepeatedEachSecondAndIsNoWaitingThread() {
    holdCarrier(() -> {});
    submitLogins(1);
    long now = System.nanoTime();
    for (int second = 1; second <= 3; second++) {
      queues.admitFromOutside(now + second * SECOND);
      queues.admitFromOutside(now + second * SECOND + SECOND / 2);
      int expected = 1 + second;
      await(() -> pool.getQueuedSubmissionCount() >= expected);
      assertEquals(expected, pool.getQueuedSubmissionCount());
      assertEquals(1, queues.threads());
    }
    gate.release();
    await(pool::isQuiescent);
    assertFalse(queues.haveThreads());

    holdCarrier(() -> {});
    submitLogins(1);
    assertEquals(1, queues.threads(), "the admissions that have run are no longer subtracted");
  }
}
