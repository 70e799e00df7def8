package dev.talma.storm;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Fills the heap while loops that allocate nothing work through their backlogs. Ends with 0 if no loop
/// gets an `OutOfMemoryError` from its mailbox.
final class BacklogInFullHeap {
  private static final int LOOPS = 4;
  private static final int BACKLOG = 20_000;

  private static final AtomicInteger HANDLED = new AtomicInteger();
  private static volatile @Nullable Object hoard;
  private static volatile boolean hasFailed;

  private BacklogInFullHeap() {}

  static void main() {
    var system = ActorSystem.create("full");
    var sent = new CountDownLatch(1);
    for (int i = 0; i < LOOPS; i++) {
      ActorRef<String> loop =
          system.spawn((mailbox, _) -> {
            sent.await();
            try {
              for (String _ : mailbox) {
                work();
              }
            } catch (OutOfMemoryError _) {
              hasFailed = true;
            }
          });
      for (int j = 0; j < BACKLOG; j++) {
        loop.send("line");
      }
    }
    sent.countDown();
    awaitMessages(1_000);
    for (int failures = 0; failures < 20 && !hasFailed; ) {
      try {
        hoard = new AtomicReference<>(hoard);
      } catch (OutOfMemoryError _) {
        failures++;
      }
    }
    hoard = null;
    awaitMessages(Math.min(HANDLED.get() + 1_000, LOOPS * BACKLOG));
    Runtime.getRuntime().halt(hasFailed ? 1 : 0);
  }

  /// Takes a whole time slice.
  private static void work() {
    for (long end = System.nanoTime() + 100_000; System.nanoTime() - end < 0; ) {
      Thread.onSpinWait();
    }
    HANDLED.incrementAndGet();
  }

  private static void awaitMessages(int count) {
    while (HANDLED.get() < count && !hasFailed) {
      Thread.yield();
    }
  }
}
