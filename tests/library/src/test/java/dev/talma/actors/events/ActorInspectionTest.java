package dev.talma.actors.events;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.ReplyTo;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.Puppet;
import dev.talma.actors.contract.StyledContract;
import dev.talma.plumbing.ActorInspection;
import dev.talma.plumbing.ActorInspection.Ask;
import dev.talma.plumbing.ActorInspection.Handled;
import dev.talma.plumbing.ActorInspection.PendingTimer;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests what an inspection shows of an actor.
@BothStyles
class ActorInspectionTest extends StyledContract {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private static ActorInspection inspect(ActorRef<?> actor) {
    return ActorInspection.of(actor).orElseThrow();
  }

  @Test
  @Tag("V-14")
  void inspectionShowsMessageAsLongAsActorHandlesIt() {
    ActorRef<Cue> actor = start("actor");
    ActorRef<Cue> sender = start("sender");
    Await.until("the actor is idle", () -> inspect(actor).handling().isEmpty());
    for (int i = 0; i < 2; i++) {
      Gate gate = system.gate("gate " + i);
      Cue cue = Cue.act("held", _ -> gate.pass());
      tell(sender, _ -> actor.send(cue));
      gate.awaitArrival();
      Handled first = inspect(actor).handling().orElseThrow();
      assertSame(cue, first.message());
      assertEquals(Optional.of(sender), first.sender());
      assertSame(first.delivery(), inspect(actor).handling().orElseThrow().delivery());
      gate.open();
    }
  }

  @Test
  @Tag("V-14")
  void secondDeliveryOfSameMessageIsAnotherDelivery() {
    ActorRef<Cue> actor = start("actor");
    Gate first = system.gate("first");
    Gate second = system.gate("second");
    var gates = List.of(first, second).iterator();
    Cue cue = Cue.act("held", _ -> gates.next().pass());
    actor.send(cue);
    actor.send(cue);
    first.awaitArrival();
    Object delivery = inspect(actor).handling().orElseThrow().delivery();
    first.open();
    second.awaitArrival();
    assertNotSame(delivery, inspect(actor).handling().orElseThrow().delivery());
    second.open();
  }

  @Test
  @Tag("V-14")
  void inspectionShowsStackOfCodeOfActor() {
    ActorRef<Cue> actor = start("actor");
    Await.until("the actor is idle", () -> inspect(actor).stack().isEmpty());
    Gate gate = hold(actor);
    List<StackTraceElement> stack = inspect(actor).stack();
    assertTrue(
        stack.stream().anyMatch(line -> line.getClassName().equals(Puppet.class.getName())),
        stack::toString);
    assertTrue(
        stack.getLast().getClassName().startsWith("dev.talma.actors.contract."), stack::toString);
    gate.open();
  }

  @Test
  @Tag("V-14")
  void inspectionShowsAsksOfActor() {
    ActorRef<Cue> asked = start("asked");
    ActorRef<Cue> waiting = start("waiting");
    ActorRef<Cue> other = start("other");
    CompletableFuture<ReplyTo<String>> replies = new CompletableFuture<>();
    Cue.Question deferred =
        Cue.question("deferred", (request, ctx) -> replies.complete(ctx.deferReply(request)));
    waiting.send(Cue.act(_ -> asked.ask(deferred, AGES)));
    ReplyTo<String> reply = value(replies);
    Await.until("the actor waits", () -> inspect(waiting).awaits().isPresent());
    Ask ask = new Ask(asked, deferred, Duration.ZERO, AGES);
    assertEquals(Optional.of(ask), inspect(waiting).awaits());
    assertEquals(List.of(ask), inspect(asked).deferred());

    Gate gate = hold(asked);
    Cue.Question echo = Cue.echo("hello");
    tell(other, ctx -> ctx.ask(asked, echo, AGES, Cue::note, _ -> Cue.note("failed")));
    assertEquals(List.of(new Ask(asked, echo, Duration.ZERO, AGES)), inspect(other).asks());
    assertEquals(Optional.empty(), inspect(other).awaits());

    reply.reply("late");
    gate.open();
    settled(waiting);
    assertEquals(List.of(), inspect(asked).deferred());
    Await.until("the ask has ended", () -> inspect(other).asks().isEmpty());
  }

  @Test
  @Tag("V-14")
  void inspectionShowsTimersOfActor() {
    ActorRef<Cue> actor = start("actor");
    Cue once = Cue.note("once");
    Cue often = Cue.note("often");
    tell(
        actor,
        ctx -> {
          ctx.timers().start("key", once, MINUTE.multipliedBy(3));
          ctx.timers().startWithFixedDelay("again", often, MINUTE);
        });
    system.advance(MINUTE);
    settled(actor);
    List<PendingTimer> timers =
        inspect(actor).timers().stream().sorted(Comparator.comparing(PendingTimer::left)).toList();
    assertEquals(
        List.of(
            new PendingTimer(often, Optional.of("again"), MINUTE, Optional.of(MINUTE)),
            new PendingTimer(once, Optional.of("key"), MINUTE.multipliedBy(2), Optional.empty())),
        timers);
  }

  @Test
  @Tag("V-14")
  void inspectionCountsWaitingMessagesOfEachClass() {
    ActorRef<Cue> actor = start("actor");
    Gate gate = hold(actor);
    for (int i = 0; i < 2_000; i++) {
      actor.send(Cue.note("waits"));
    }
    actor.send(Cue.act(_ -> {}));
    assertEquals(
        Map.of(Cue.Note.class.getName(), 2_000, Cue.Act.class.getName(), 1),
        inspect(actor).waiting(10_000));
    assertEquals(
        10, inspect(actor).waiting(10).values().stream().mapToInt(Integer::intValue).sum());
    gate.open();
    settled(actor);
    assertEquals(Map.of(), inspect(actor).waiting(10));
  }

  @Test
  @Tag("V-14")
  void inspectionNamesTypeOfActor() {
    assertEquals(Puppet.class.getPackageName(), packageOf(inspect(start("actor")).type()));
  }

  private static String packageOf(String className) {
    return className.substring(0, className.lastIndexOf('.'));
  }

  @Test
  @Tag("V-14")
  void endedActorHasNoInspection() {
    ActorRef<Cue> actor = start("actor");
    assertEquals(
        Optional.of(actor),
        system.snapshot().children().getFirst().ref().map(ActorRef.class::cast));
    actor.stop();
    awaitEnd(actor);
    assertEquals(Optional.empty(), ActorInspection.of(actor));
  }
}
