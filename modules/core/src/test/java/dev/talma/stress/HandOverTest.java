package dev.talma.stress;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.Request;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLongArray;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Two threads send messages to an event-driven actor, which falls asleep again and again. Each
/// thread that runs the actor must see its present state, although the fields are not volatile.
@Tag("gate")
@Tag("soak")
class HandOverTest {
  private static final int ROUNDS = System.getProperty("talma.quick") == null ? 200_000 : 20_000;
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private sealed interface Message {
    record Add(int sender) implements Message {}

    record Sum() implements Message, Request<Message, Long> {}
  }

  private static final class Counting implements Handler<Message> {
    private final AtomicLongArray progress;
    private final long[] counts =
        new long[2]; // not volatile: the runtime must make the writes visible

    Counting(AtomicLongArray progress) {
      this.progress = progress;
    }

    @Override
    public void handle(Message message, Context<Message> ctx) {
      switch (message) {
        case Message.Add(int sender) -> {
          counts[sender]++;
          progress.setOpaque(sender, counts[sender]); // does not make other writes visible
        }
        case Message.Sum ask -> ctx.reply(ask, counts[0] + counts[1]);
      }
    }
  }

  @Test
  void nextThreadSeesPlainStateOfHandler() throws Exception {
    AtomicLongArray progress = new AtomicLongArray(2);
    try (var system = ActorSystem.create("hand-over")) {
      ActorRef<Message> ref = system.spawn(Actor.handler(() -> new Counting(progress)));
      Thread one = Thread.ofPlatform().start(() -> send(ref, 0, progress));
      Thread other = Thread.ofPlatform().start(() -> send(ref, 1, progress));
      one.join();
      other.join();
      assertEquals(2L * ROUNDS, ref.ask(new Message.Sum(), PATIENCE));
    }
  }

  /// Sends messages. Sometimes waits until the actor has handled all messages, so that the actor
  /// falls asleep.
  private static void send(ActorRef<Message> ref, int sender, AtomicLongArray progress) {
    for (int sent = 1; sent <= ROUNDS; sent++) {
      ref.send(new Message.Add(sender));
      while (sent % 4 == 0 && progress.getOpaque(sender) < sent) {
        Thread.onSpinWait();
      }
    }
  }
}
