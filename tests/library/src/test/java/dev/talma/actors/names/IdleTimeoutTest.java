package dev.talma.actors.names;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Cancellable;
import dev.talma.ExitReason;
import dev.talma.Mailbox;
import dev.talma.ReplyTo;
import dev.talma.Selection;
import dev.talma.Stash;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.Puppet;
import dev.talma.actors.contract.StyledContract;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests named actors that end after they have been idle for some time.
@BothStyles
class IdleTimeoutTest extends StyledContract {
  private static final Duration LIMIT = Duration.ofMinutes(10);

  private final ActorType<Cue> cart =
      ActorType.of("cart", Cue.class, () -> puppet("cart")).withIdleTimeout(LIMIT);

  private ActorRef<Cue> cart() {
    ActorRef<Cue> ref = system.actor(cart, "7");
    settled(ref);
    return ref;
  }

  private void assertStays(ActorRef<Cue> ref) {
    system.advance(LIMIT);
    assertTrue(ref.isAlive(), "it has ended, though it was not idle");
  }

  /// Expects that the actor ends within two idle timeouts. The runtime checks only once per idle
  /// timeout whether an actor is idle.
  private void assertEnds(ActorRef<Cue> ref) {
    system.advance(LIMIT.multipliedBy(2));
    awaitEnd(ref);
    assertEquals(ExitReason.shutdown("it was idle"), ref.exitReason().orElseThrow());
  }

  @Test
  @Tag("N-10")
  void actorEndsAfterItsIdleTimeout() {
    ActorRef<Cue> ref = cart();
    system.advance(LIMIT.minusNanos(1));
    settled(ref);
    system.advance(LIMIT.minusNanos(1));
    assertTrue(ref.isAlive(), "it has had a message");
    system.advance(Duration.ofNanos(1));
    awaitEnd(ref);
    journal.expect("cart starts", "cart cleans up");
  }

  @Test
  @Tag("N-10")
  void nextMessageStartsActorAfresh() {
    ActorRef<Cue> first = cart();
    assertEnds(first);
    ActorRef<Cue> second = cart();
    assertEquals(first, second);
    journal.expect("cart starts", "cart cleans up", "cart starts");
    assertEnds(second);
  }

  @Test
  @Tag("N-10")
  void messageByOldReferenceStartsActorAfresh() {
    ActorRef<Cue> old = cart();
    assertEnds(old);
    old.send(Cue.note("sent"));
    assertEquals("asked", old.ask(Cue.echo("asked"), AGES));
    assertTrue(old.trySend(Cue.note("tried")));
    settled(old);
    journal.expect("cart starts", "cart cleans up", "cart starts", "cart: sent", "cart: tried");
    assertEquals(0, system.counters().deadLettersTotal());
  }

  @Test
  @Tag("N-10")
  void actorThatNeverHadMessageIsStartedAfresh() {
    ActorRef<Cue> old = system.actor(cart, "7");
    system.settle();
    assertEnds(old);
    old.send(Cue.note("first"));
    settled(old);
    journal.expect("cart starts", "cart cleans up", "cart starts", "cart: first");
  }

  @Test
  @Tag("N-10")
  void noMessageIsLostWhileActorsEndForIdleness() {
    ActorType<Cue> brief =
        ActorType.of("brief", Cue.class, () -> puppet("brief"))
            .withIdleTimeout(Duration.ofNanos(1));
    List<Integer> seen = Collections.synchronizedList(new ArrayList<>());
    ActorRef<Cue> old = system.actor(brief, "7");
    int sent = 0;
    while (system.counters().started() < 20) {
      int i = sent++;
      assertTrue(i < 1_000_000, "the actors are never idle");
      old.send(Cue.act(_ -> seen.add(i)));
      system.time().advance(Duration.ofMillis(10)); // does not wait for the actor
      if (sent % 1_000 == 0) {
        settled(old); // an actor that is slower than its sender would never be idle
        system.time().advance(Duration.ofMillis(10));
      }
    }
    settled(old);
    assertEquals(IntStream.range(0, sent).boxed().toList(), seen);
  }

  @Test
  @Tag("N-11")
  void actorIsNotIdleWhileReplyIsDeferred() {
    ActorRef<Cue> ref = cart();
    AtomicReference<ReplyTo<String>> right = new AtomicReference<>();
    CompletableFuture<String> reply =
        ref.askAsync(Cue.question((question, ctx) -> right.set(ctx.deferReply(question))), AGES);
    settled(ref);
    assertStays(ref);
    right.get().reply("now");
    assertEquals("now", value(reply));
    assertEnds(ref);
  }

  @Test
  @Tag("N-11")
  void actorEndsWhenAskerHasGivenUp() {
    ActorRef<Cue> ref = cart();
    CompletableFuture<String> _ =
        ref.askAsync(Cue.question((question, ctx) -> ctx.deferReply(question)), LIMIT.plusNanos(1));
    settled(ref);
    assertStays(ref);
    assertEnds(ref);
  }

  @Test
  @Tag("N-11")
  void actorIsNotIdleWhileTimerRuns() {
    ActorRef<Cue> ref = cart();
    Cancellable timer = in(ref, ctx -> ctx.schedule(Cue.note("late"), AGES));
    assertStays(ref);
    timer.cancel();
    assertEnds(ref);
  }

  @Test
  @Tag("N-11")
  void actorIsNotIdleWhileMessageIsOnHold() {
    ActorRef<Cue> ref = cart();
    AtomicReference<Stash<Cue>> stash = new AtomicReference<>();
    ref.send(
        Cue.act(ctx -> {
          if (stash.get() == null) {
            stash.set(Stash.of(ctx, 1));
            stash.get().stash();
          }
        }));
    assertStays(ref);
    tell(ref, _ -> stash.get().unstashAll());
    assertEnds(ref);
  }

  @Test
  @Tag("N-11")
  void actorIsNotIdleWhileItHasChild() {
    ActorRef<Cue> ref = cart();
    ActorRef<Cue> child = startChild(ref, "child");
    assertStays(ref);
    child.stop();
    awaitEnd(child);
    assertEnds(ref);
  }

  @Test
  @Tag("N-11")
  void actorIsNotIdleWhileItHasAdapter() {
    ActorRef<Cue> ref = cart();
    ActorRef<String> _ = in(ref, ctx -> ctx.adapt(String.class, Cue::note));
    assertStays(ref);
  }

  @Test
  @Tag("N-11")
  void actorIsNotIdleWhileItWaitsForReply() {
    ActorRef<Cue> ref = cart();
    ActorRef<Cue> other = start("other");
    AtomicReference<ReplyTo<String>> right = new AtomicReference<>();
    Cue.Question question = Cue.question((asked, ctx) -> right.set(ctx.deferReply(asked)));
    CompletableFuture<String> reply = in(ref, _ -> other.askAsync(question, AGES));
    settled(other);
    assertStays(ref);
    right.get().reply("now");
    assertEquals("now", value(reply));
    assertEnds(ref);
  }

  @Test
  @Tag("N-11")
  void actorIsNotIdleWhileItHandlesMessage() {
    ActorRef<Cue> ref = cart();
    Gate gate = hold(ref);
    system.advance(LIMIT, ref);
    ref.send(Cue.note("behind"));
    system.advance(LIMIT, ref);
    gate.open();
    settled(ref);
    assertTrue(ref.isAlive());
    journal.expect("cart starts", "cart: behind");
    assertEnds(ref);
  }

  /// The mailbox contains the message with which the runtime checks the idle time, and in one case
  /// also a mark. Nevertheless, the actor must count as idle.
  @Test
  @Tag("N-10")
  void idleActorInSelectiveReceiveEnds() {
    for (boolean marks : List.of(true, false)) {
      Actor<Cue> receiver =
          (mailbox, ctx) -> {
            while (true) {
              Mailbox.Mark mark = marks ? mailbox.mark() : null;
              Cue cue = mailbox.receive(Selection::take);
              new Puppet("receiver", journal).handle(cue, ctx);
              assertTrue(!marks || mark != null);
            }
          };
      ActorRef<Cue> ref =
          system.actor(
              ActorType.of("receiver", Cue.class, () -> receiver).withIdleTimeout(LIMIT),
              "marks-" + marks);
      settled(ref);
      assertEnds(ref);
    }
  }

  @Test
  @Tag("N-11")
  void actorIsNotIdleWhileReceiveSkipsMessage() {
    Actor<Cue> picky =
        (mailbox, ctx) -> {
          while (true) {
            Cue cue =
                mailbox.receive(
                    each -> each instanceof Cue.Note ? Selection.skip() : Selection.take(each));
            new Puppet("picky", journal).handle(cue, ctx);
          }
        };
    ActorRef<Cue> ref =
        system.actor(ActorType.of("picky", Cue.class, () -> picky).withIdleTimeout(LIMIT), "7");
    settled(ref);
    ref.send(Cue.note("skipped"));
    assertStays(ref);
    ref.kill();
    awaitEnd(ref);
  }

  @Test
  @Tag("N-10")
  void whoMonitorsItIsToldOfItsEnd() {
    ActorRef<Cue> ref = cart();
    var notice = witness(ref);
    assertEnds(ref);
    assertEquals(ExitReason.shutdown("it was idle"), value(notice).reason());
  }

  @Test
  @Tag("N-10")
  void endedActorLeavesNoIdleTimer() {
    ActorRef<Cue> ref = cart();
    assertEquals(1, system.time().pending());
    ref.stop();
    awaitEnd(ref);
    assertEquals(0, system.time().pending());
  }
}
