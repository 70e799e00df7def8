package dev.talma.actors.names;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.ExitReason;
import dev.talma.Handler;
import dev.talma.NoProcessException;
import dev.talma.Request;
import dev.talma.SystemClosedException;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A request waits for the next actor of a name, and the system closes before that actor starts.
class SuccessorAtCloseTest {
  private final Gate ending = Gate.closed("the clean-up");

  record Ping() implements Request<Ping, Done> {}

  private final class SlowToEnd implements Handler<Ping> {
    @Override
    public void handle(Ping ping, Context<Ping> ctx) {
      ctx.reply(ping, Done.DONE);
    }

    @Override
    public void terminate(ExitReason reason, Context<Ping> ctx) throws InterruptedException {
      ending.pass();
    }
  }

  @Test
  @Tag("N-7")
  void requestIsNotTakenForARefusedOne() {
    var type = ActorType.of("slow", Ping.class, () -> Actor.handler(SlowToEnd::new));
    try (var system = ActorSystem.create("test")) {
      ActorRef<Ping> actor = system.actor(type, "a");
      actor.ask(new Ping());
      actor.stop();
      ending.awaitArrival();
      var reply = actor.askAsync(new Ping());
      system.terminate();
      Await.untilPasses(
          () -> assertThrows(SystemClosedException.class, () -> system.<Ping>spawn((_, _) -> {})));
      ending.open();

      Throwable failure = assertThrows(CompletionException.class, reply::join).getCause();
      assertEquals(
          ExitReason.shutdown(), assertInstanceOf(NoProcessException.class, failure).reason());
    }
  }

  @Test
  @Tag("CL-6")
  void closeLetsTheSuccessorAnswer() throws InterruptedException {
    var type = ActorType.of("slow", Ping.class, () -> Actor.handler(SlowToEnd::new));
    var system = ActorSystem.create("test");
    ActorRef<Ping> actor = system.actor(type, "a");
    var first = actor.ask(new Ping());
    actor.stop();
    ending.awaitArrival();
    var reply = actor.askAsync(new Ping());
    Thread closing = Thread.ofPlatform().start(system::close);
    Await.until("close() waits", () -> closing.getState() == Thread.State.TIMED_WAITING);
    ending.open();
    closing.join();

    assertEquals(first, reply.join());
  }
}
