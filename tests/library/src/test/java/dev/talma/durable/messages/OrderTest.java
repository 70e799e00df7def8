package dev.talma.durable.messages;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.durable.AtDesk;
import dev.talma.durable.Desk.Job;
import dev.talma.plumbing.BehaviourContext;
import dev.talma.plumbing.Held;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests the order of the outputs from one durable actor to another.
@ParameterizedClass
@EnumSource
class OrderTest extends AtDesk {

  @Test
  @Tag("DU-26")
  void newMessageDoesNotOvertakeMessagesFromBeforeRestart() {
    desk.fail("1", 1);
    desk.send("b", "1", "2", "3");
    Await.until("the first attempt has failed", () -> desk.attempts("1") == 1);
    desk.restart();
    desk.send("b", "4");
    desk.awaitStored("b", "1", "2", "3", "4");
  }

  @Test
  @Tag("DU-26")
  void askDoesNotOvertakeFailingMessage() {
    desk.fail("1", 2);
    desk.on(
        "both",
        ctx -> {
          desk.at(ctx, "b").send(new Job.Do("1"));
          ctx.stored();
          desk.at(ctx, "b").ask(new Job.Ask("2"), Duration.ofDays(1));
        });
    desk.at("a").send(new Job.Do("both"));
    desk.awaitStored("b", "1", "2");
  }

  @Test
  @Tag("DU-26")
  void receiverCanHoldStoredMessageUntilLaterAsk() {
    List<Held<Job>> held = new CopyOnWriteArrayList<>();
    desk.on(
        "held",
        ctx -> {
          if (desk.attempts("held") == 1) {
            held.add(BehaviourContext.of(ctx).hold());
          }
        });
    desk.on("open", _ -> held.getFirst().redeliver());
    desk.run(
        "a",
        ctx -> {
          desk.at(ctx, "b").send(new Job.Do("held"));
          ctx.stored();
          desk.at(ctx, "b").ask(new Job.Ask("open"));
        });
    desk.awaitStored("b", "held", "open", "held"); // the actor also notes the attempt that it held
  }

  @Test
  @Tag("DU-26")
  void forwardAndTrySendAreStoredToo() {
    desk.fail("tried", 1);
    desk.fail("forwarded", 1);
    desk.on(
        "pass",
        ctx -> {
          assertTrue(desk.at(ctx, "b").trySend(new Job.Do("tried")));
          ctx.forward(new Job.Do("forwarded"), desk.at(ctx, "b"));
        });
    desk.at("a").send(new Job.Do("pass"));
    desk.awaitStored("b", "tried", "forwarded");
  }

  @Test
  @Tag("DU-25")
  void messageThatCannotBeStoredFailsItsWholeStep() {
    var failure =
        assertThrows(
            CompletionException.class,
            () ->
                desk.run(
                    "a",
                    ctx -> {
                      desk.at(ctx, "b").send(new Job.Do("1"));
                      desk.at(ctx, "b").send(new Job.Odd(1));
                    }));
    assertTrue(
        failure.getMessage().contains("cannot send dev.talma.durable.Desk$Job$Odd to desk:b"),
        failure::getMessage);
    desk.send("b", "2");
    desk.awaitStored("b", "2");
  }

  @Test
  @Tag("DU-25")
  void messageWithReferenceToActorWithoutNameIsSentUnstored() {
    Queue<String> heard = new ConcurrentLinkedQueue<>();
    ActorRef<String> listener =
        desk.system().spawn(Actor.<String>handler(() -> (text, _) -> heard.add(text)));
    desk.run("a", ctx -> desk.at(ctx, "b").send(new Job.Report(listener)));
    Await.until("the listener has its message", () -> heard.contains("reported"));
  }
}
