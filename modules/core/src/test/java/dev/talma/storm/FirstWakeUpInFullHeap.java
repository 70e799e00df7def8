package dev.talma.storm;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.observation.ActorSnapshot;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// A handler wakes another one for the first time in this JVM, while the heap has only room for the
/// message. Ends with 0 if the receiver then gets a later message.
final class FirstWakeUpInFullHeap {
  private static volatile @Nullable Object hoard;
  private static volatile @Nullable Object room;
  private static volatile boolean hasSent;

  private FirstWakeUpInFullHeap() {}

  static void main() throws Exception {
    var system = ActorSystem.create("full");
    var handled = new Semaphore(0);
    ActorRef<Runnable> receiver = system.spawn(Actor.handler(() -> (work, _) -> work.run()));
    ActorRef<Runnable> sender = system.spawn(Actor.handler(() -> (work, _) -> work.run()));
    // A send to an actor that is awake links all code but that of the wake-up.
    sender.send(() -> sender.send(handled::release));
    handled.acquire();
    while (!system.snapshot().children().stream()
        .allMatch(actor -> actor.state() == ActorSnapshot.State.IDLE)) {
      Thread.yield();
    }

    Runnable nothing = () -> {};
    sender.send(() -> sendInFullHeap(receiver, nothing));
    while (!hasSent) {
      Thread.yield();
    }
    receiver.send(handled::release);
    Runtime.getRuntime().halt(handled.tryAcquire(15, TimeUnit.SECONDS) ? 0 : 1);
  }

  private static void sendInFullHeap(ActorRef<Runnable> receiver, Runnable message) {
    room = new byte[64];
    for (int failures = 0; failures < 5; ) {
      try {
        hoard = new AtomicReference<>(hoard);
      } catch (OutOfMemoryError _) {
        failures++;
      }
    }
    room = null;
    try {
      receiver.send(message);
    } catch (OutOfMemoryError _) {
      // the message may be lost, but not the receiver
    }
    hoard = null;
    hasSent = true;
  }
}
