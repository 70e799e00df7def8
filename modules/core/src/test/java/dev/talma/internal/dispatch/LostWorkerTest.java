package dev.talma.internal.dispatch;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// In a full heap, the JDK can lose a virtual thread. If that is a worker, the actors must still run.
class LostWorkerTest {
  private final AtomicBoolean isFirst = new AtomicBoolean(true);
  private volatile boolean isOver;

  @Test
  void actorsRunAfterTheSearchingWorkerHasMissedItsWakeUp() throws InterruptedException {
    assertRunsActors(
        new Dispatcher(1) {
          @Override
          void wake(Worker worker) {
            if (!isFirst.getAndSet(false)) {
              super.wake(worker);
            }
          }
        });
  }

  @Test
  void actorsRunAlthoughAWorkerStaysRunnableWithoutTakingOne() throws InterruptedException {
    assumeTrue(Dispatcher.SHARED.slots.length > 1, "the lost worker keeps a carrier thread here");
    assertRunsActors(
        new Dispatcher(1) {
          @Override
          @Nullable SchedulableActor find(CpuSlot mine, boolean globalFirst) {
            boolean isLost = isFirst.getAndSet(false);
            while (isLost && !isOver) {
              Thread.onSpinWait();
            }
            return super.find(mine, globalFirst);
          }
        });
  }

  /// The second actor becomes ready when the slot is idle again, so it needs a new wake-up.
  private void assertRunsActors(Dispatcher dispatcher) throws InterruptedException {
    dispatcher.open(() -> {});
    try {
      for (int number = 1; number <= 2; number++) {
        var actor = new OneRun();
        dispatcher.submit(actor);
        assertTrue(actor.ran.await(15, TimeUnit.SECONDS), "actor " + number + " has not run");
        while (dispatcher.slots[0].owner.get() != null) {
          Thread.yield();
        }
      }
    } finally {
      isOver = true;
      dispatcher.close();
    }
  }

  private static final class OneRun implements SchedulableActor {
    final CountDownLatch ran = new CountDownLatch(1);
    private OutOfMemoryRetryQueue.@Nullable Retry nextRetry;

    @Override
    public boolean activate(Worker worker) {
      ran.countDown();
      return false;
    }

    @Override
    public OutOfMemoryRetryQueue.@Nullable Retry nextRetry() {
      return nextRetry;
    }

    @Override
    public void nextRetry(OutOfMemoryRetryQueue.@Nullable Retry following) {
      nextRetry = following;
    }
  }
}
