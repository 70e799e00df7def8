package dev.talma.storm;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// Wakes a loop while the heap is full, in a JVM in which no such wake-up has failed before. Ends
/// with 0 if the loop then runs.
final class WakeUpInFullHeap {
  private static volatile @Nullable Object hoard;

  private WakeUpInFullHeap() {}

  static void main() throws Exception {
    var system = ActorSystem.create("full");
    var started = new CompletableFuture<Thread>();
    var handled = new Semaphore(0);
    ActorRef<String> loop =
        system.spawn((mailbox, _) -> {
          started.complete(Thread.currentThread());
          mailbox.forEach(_ -> handled.release());
        });
    Thread thread = started.get();
    Thread main = Thread.currentThread();
    var phase = new AtomicInteger();
    while (thread.getState() != Thread.State.WAITING) {
      Thread.onSpinWait();
    }
    // The JDK pauses before it tries the wake-up again. Then the memory comes back.
    Thread _ =
        Thread.ofPlatform()
            .daemon()
            .start(() -> {
              while (main.getState() != Thread.State.TIMED_WAITING) {
                phase.set(1);
                Thread.yield();
              }
              hoard = null;
            });
    while (phase.get() == 0) {
      Thread.onSpinWait();
    }
    LockSupport.unpark(null); // linking this call needs memory
    for (int failures = 0; failures < 5; ) {
      try {
        hoard = new AtomicReference<>(hoard);
      } catch (OutOfMemoryError _) {
        failures++;
      }
    }
    try {
      LockSupport.unpark(thread);
    } catch (OutOfMemoryError _) {
      // a timer would send again
    }
    hoard = null;
    loop.send("tick");
    Runtime.getRuntime().halt(handled.tryAcquire(15, TimeUnit.SECONDS) ? 0 : 1);
  }
}
