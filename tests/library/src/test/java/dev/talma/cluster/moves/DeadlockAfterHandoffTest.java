package dev.talma.cluster.moves;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskDeadlockException;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.internal.BlockingAsk;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A request that an ending actor leaves to the next actor of its name can be part of a deadlock.
@Tag("F-11")
class DeadlockAfterHandoffTest {
  private static final Duration AGES = Duration.ofMinutes(5);

  enum End {
    PASSIVATION,
    RETURN,
    STOP
  }

  sealed interface Message {}

  record Ping() implements Message, Request<Message, String> {}

  record PingOther(ActorRef<Message> other) implements Message, Request<Message, String> {}

  private final Gate cleanUp = Gate.closed("the clean-up", Deploys.PATIENCE);
  private final CompletableFuture<Thread> firstAsker = new CompletableFuture<>();

  private void handle(Message message, Context<Message> ctx) {
    switch (message) {
      case Ping ping -> ctx.reply(ping, "pong");
      case PingOther request -> {
        firstAsker.complete(Thread.currentThread());
        try {
          ctx.reply(request, request.other.ask(new Ping(), AGES));
        } catch (AskDeadlockException _) {
          ctx.reply(request, "deadlock");
        }
      }
    }
  }

  private ActorType<Message> type(End end) {
    Actor<Message> actor =
        (mailbox, ctx) -> {
          for (Message message : mailbox) {
            handle(message, ctx);
            if (end == End.RETURN && message instanceof Ping) {
              break;
            }
          }
          cleanUp.pass();
        };
    ActorType<Message> type =
        ActorType.of("ending", Message.class, () -> actor).withState(String.class).durable();
    return end == End.PASSIVATION ? type.withIdleTimeout(Duration.ofMillis(20)) : type;
  }

  private void assertDeadlockIsFound(ActorSystem system, ActorType<Message> type, End end)
      throws Exception {
    ActorRef<Message> ending = system.actor(type, "1");
    ActorRef<Message> other = system.spawn(Actor.<Message>handler(() -> this::handle));
    var _ = ending.askAsync(new Ping(), AGES);
    if (end == End.STOP) {
      ending.stop();
    }
    cleanUp.awaitArrival();

    var first = ending.askAsync(new PingOther(other), AGES);
    var second = other.askAsync(new PingOther(ending), AGES);
    long patience = Deploys.PATIENCE.toSeconds();
    Thread asker = firstAsker.get(patience, SECONDS);
    Await.until(
        "the ping waits",
        Deploys.PATIENCE,
        () -> LockSupport.getBlocker(asker) instanceof BlockingAsk);
    cleanUp.open();

    List<String> replies = List.of(first.get(patience, SECONDS), second.get(patience, SECONDS));
    assertTrue(replies.containsAll(List.of("deadlock", "pong")), replies::toString);
  }

  @ParameterizedTest
  @EnumSource
  void oneOfTheAsksFailsInACluster(End end) throws Exception {
    ActorType<Message> type = type(end);
    try (var cluster =
        DevelopmentCluster.start(
            1, c -> c.withTypes(type).withSystem(s -> s.withStore(new MemoryStore())))) {
      assertDeadlockIsFound(cluster.node(0), type, end);
    }
  }

  @ParameterizedTest
  @EnumSource
  void oneOfTheAsksFailsWithoutACluster(End end) throws Exception {
    try (var system = ActorSystem.create("one", s -> s.withStore(new MemoryStore()))) {
      assertDeadlockIsFound(system, type(end), end);
    }
  }
}
