package dev.talma.actors.stress;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.MailboxFullException;
import dev.talma.Overflow;
import dev.talma.Selection;
import dev.talma.plumbing.BehaviourContext;
import dev.talma.plumbing.Held;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/// Tests messages on hold that an actor redelivers at unusual moments.
class RedeliveryStressTest {

  @Test
  void redeliveredMessageTakesUpRoomInBoundedMailbox() throws Exception {
    CountDownLatch goOn = new CountDownLatch(1);
    try (var system = ActorSystem.create("held")) {
      ActorRef<String> ref =
          system.spawn(
              Actor.<String>handler(() -> new Juggler(50, goOn)).bounded(1, Overflow.REJECT));
      ref.send("juggled");
      Await.until("the first message is handled", () -> system.counters().handled() == 1);
      Await.until("the message \"block\" is sent", () -> sent(ref, "block"));
      Await.until("the actor is blocked", () -> ref.waiting() == 0);
      ref.send("waits");
      assertThrows(MailboxFullException.class, () -> ref.send("is one too many"));
      goOn.countDown();
    }
  }

  private static boolean sent(ActorRef<String> ref, String message) {
    try {
      ref.send(message);
      return true;
    } catch (MailboxFullException full) {
      return false;
    }
  }

  private static final class Juggler implements Handler<String> {
    private final CountDownLatch goOn;
    private int left;

    Juggler(int times, CountDownLatch goOn) {
      this.left = times;
      this.goOn = goOn;
    }

    @Override
    public void handle(String message, Context<String> ctx) throws InterruptedException {
      if (message.equals("juggled") && left-- > 0) {
        BehaviourContext.of(ctx).hold().redeliver();
      } else if (message.equals("block")) {
        goOn.await();
      }
    }
  }

  @Test
  void redeliveredTickIsHandled() throws Exception {
    BlockingQueue<String> handled = new LinkedBlockingQueue<>();
    try (var system = ActorSystem.create("held")) {
      system.spawn(
          Actor.<String>handler(() ->
              new Handler<String>() {
                private boolean wasHeld;

                @Override
                public void init(Context<String> ctx) {
                  ctx.schedule("tick", Duration.ZERO);
                }

                @Override
                public void handle(String message, Context<String> ctx) {
                  if (!wasHeld) {
                    wasHeld = true;
                    BehaviourContext.of(ctx).hold().redeliver();
                  } else {
                    handled.add(message);
                  }
                }
              }));
      assertEquals("tick", handled.poll(10, TimeUnit.SECONDS));
    }
  }

  /// A selective receive checks the waiting messages, and finds a signal between two of them.
  @Test
  void messagePutBackBySignalHandlerDuringReceiveIsNotLost() throws Exception {
    BlockingQueue<String> seen = new LinkedBlockingQueue<>();
    try (var system = ActorSystem.create("held")) {
      ActorRef<String> ref =
          system.spawn((mailbox, ctx) -> {
            List<Held<String>> held = new ArrayList<>();
            BehaviourContext.of(ctx).onSignal(signal -> held.removeLast().redeliver());
            boolean begun = false;
            for (String message : mailbox) {
              if (message.equals("first") && !begun) {
                begun = true;
                held.add(BehaviourContext.of(ctx).hold());
                ActorRef<String> child = ctx.spawn(Actor.<String>handler(() -> (m, c) -> {}));
                ctx.monitor(child);
                child.stop();
                seen.add(
                    "received "
                        + mailbox.receive(
                            m -> m.equals("first") ? Selection.skip() : Selection.take(m)));
              } else {
                seen.add(message);
              }
            }
          });
      ref.send("first");
      Await.until("the monitored actor has ended", () -> system.counters().live() == 1);
      ref.send("second");
      assertEquals("received second", seen.poll(10, TimeUnit.SECONDS));
      assertEquals("first", seen.poll(10, TimeUnit.SECONDS));
    }
  }

  /// The actor already waits in a selective receive when the wanted message is redelivered.
  @Test
  void waitingReceiveGetsRedeliveredMessage() throws Exception {
    BlockingQueue<String> seen = new LinkedBlockingQueue<>();
    try (var system = ActorSystem.create("held")) {
      ActorRef<String> ref =
          system.spawn((mailbox, ctx) -> {
            List<Held<String>> held = new ArrayList<>();
            BehaviourContext.of(ctx).onSignal(signal -> held.removeLast().redeliver());
            for (String message : mailbox) {
              held.add(BehaviourContext.of(ctx).hold());
              ctx.monitor(ctx.spawn(Actor.<String>handler(() -> (m, c) -> {})));
              ctx.children().getFirst().stop();
              seen.add(message + " " + mailbox.take());
            }
          });
      ref.send("again");
      assertEquals("again again", seen.poll(10, TimeUnit.SECONDS));
    }
  }
}
