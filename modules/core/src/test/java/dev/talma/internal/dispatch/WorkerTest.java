package dev.talma.internal.dispatch;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class WorkerTest {
  private static final Duration PATIENCE = Duration.ofSeconds(15);
  private static final int CARRIERS = Dispatcher.SHARED.slots.length;

  private final Dispatcher dispatcher = new Dispatcher(CARRIERS);
  private final Set<Worker> workers = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<Boolean> allWork = new CompletableFuture<>();
  private volatile boolean isOver;

  @Test
  void workersYieldAlthoughTheGlobalQueueIsNeverEmpty() throws InterruptedException {
    Thread other = Thread.startVirtualThread(allWork::join);
    try {
      while (other.getState() != Thread.State.WAITING) {
        Thread.yield();
      }
      for (int i = 0; i < 4 * CARRIERS; i++) {
        dispatcher.submit(new AlwaysReady());
      }

      assertTrue(other.join(PATIENCE), "the thread that a worker has woken gets no carrier");
    } finally {
      isOver = true;
    }
  }

  /// An actor that goes back to the global queue after each run.
  private final class AlwaysReady implements SchedulableActor {
    private OutOfMemoryRetryQueue.@Nullable Retry nextRetry;

    @Override
    public boolean activate(Worker worker) {
      if (workers.add(worker) && workers.size() == CARRIERS) {
        allWork.complete(true);
      }
      if (!isOver) {
        dispatcher.submit(this);
      }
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
