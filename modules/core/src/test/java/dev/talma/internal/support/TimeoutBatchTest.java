package dev.talma.internal.support;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Cancellable;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class TimeoutBatchTest {
  private static final long SHORTEST = Duration.ofMillis(500).toNanos();

  private static Cancellable schedule(long nanos, Runnable task) {
    return TimeoutBatch.schedule(RuntimeTimers.SHARED, System.nanoTime() + nanos, nanos, task);
  }

  /// The threads keep adding until the first timeout fires, so several batches close under them.
  @Test
  void eachTimeoutFiresOnceAndNotBeforeItsDeadline() throws InterruptedException {
    var added = new AtomicInteger();
    var fired = new Semaphore(0);
    Queue<String> faults = new ConcurrentLinkedQueue<>();
    try (var threads = Executors.newFixedThreadPool(2)) {
      for (int i = 0; i < 2; i++) {
        threads.execute(() -> {
          for (int n = 0; fired.availablePermits() == 0; n++) {
            long deadline = System.nanoTime() + SHORTEST;
            var runs = new AtomicInteger();
            Runnable check =
                () -> {
                  if (runs.incrementAndGet() > 1 || System.nanoTime() - deadline < 0) {
                    faults.add("a timeout has fired twice, or too early");
                  }
                  fired.release();
                };
            if (n % 100 == 0) {
              added.incrementAndGet();
              Cancellable _ = schedule(SHORTEST, check);
            } else {
              schedule(1_000 * SHORTEST, () -> {}).cancel();
            }
          }
        });
      }
    }

    assertTrue(fired.tryAcquire(added.get(), 1, TimeUnit.MINUTES));
    assertEquals(null, faults.peek());
  }

  /// One thread runs all timers, in the order of their deadlines.
  @Test
  void cancelledTimeoutDoesNotFireBeforeOrAfterItsBatchHasClosed() throws InterruptedException {
    var fired = new AtomicInteger();
    var end = new CountDownLatch(1);
    Runnable scenario =
        () -> {
          schedule(SHORTEST, fired::incrementAndGet).cancel();
          Cancellable outlasting = schedule(SHORTEST, fired::incrementAndGet);
          Cancellable _ = RuntimeTimers.SHARED.schedule(Duration.ofMillis(200), outlasting::cancel);
          Cancellable _ = schedule(2 * SHORTEST, end::countDown);
        };
    Cancellable _ = RuntimeTimers.SHARED.schedule(Duration.ZERO, scenario);

    assertTrue(end.await(1, TimeUnit.MINUTES));
    assertEquals(0, fired.get());
  }
}
