package dev.talma.actors.supervision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.EscalatedException;
import dev.talma.ExitReason;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.Selection;
import dev.talma.Supervision;
import dev.talma.TargetStoppedException;
import dev.talma.actors.contract.Contract;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.Puppet;
import dev.talma.actors.contract.Style;
import dev.talma.observation.DeadLetter.Reason;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.Gate;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests `ctx.resume` in actors that are not durable, and the log of a crash that loses a state.
class LoopResumeTest extends Contract {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Add BAD = new Add("five");

  record Add(String number) implements Request<Add, Integer> {}

  /// The ways in which an actor can take its messages.
  enum Shape {
    FOR,
    FOR_EACH,
    TAKE,
    SELECTOR,
    HANDLER;

    Actor<Add> adder() {
      return switch (this) {
        case FOR ->
            (mailbox, ctx) -> {
              var sum = new Sum();
              for (Add add : mailbox) {
                sum.addOrResume(add, ctx);
              }
            };
        case FOR_EACH ->
            (mailbox, ctx) -> {
              var sum = new Sum();
              mailbox.forEach(add -> sum.addOrResume(add, ctx));
            };
        case TAKE, SELECTOR ->
            (mailbox, ctx) -> {
              var sum = new Sum();
              while (true) {
                try {
                  sum.add(this == TAKE ? mailbox.take() : mailbox.receive(Shape::positive), ctx);
                } catch (Exception e) {
                  ctx.resume(e);
                }
              }
            };
        case HANDLER -> Actor.handler(() -> new Sum()::addOrResume);
      };
    }

    private static Selection<Add> positive(Add add) {
      return Integer.parseInt(add.number()) > 0 ? Selection.take(add) : Selection.skip();
    }
  }

  private static final class Sum {
    private int value;

    void add(Add add, Context<Add> ctx) {
      value += Integer.parseInt(add.number());
      ctx.save(value);
      ctx.reply(add, value);
    }

    void addOrResume(Add add, Context<Add> ctx) {
      try {
        add(add, ctx);
      } catch (Exception e) {
        ctx.resume(e);
      }
    }
  }

  @Override
  public Style style() {
    return Style.LOOP;
  }

  @Test
  @Tag("S-17")
  void stoppedLoopThatFailsBeforeItTakesAMessageKeepsItsBacklog() {
    Gate connect = system.gate("connect");
    Actor<String> connecting =
        (mailbox, ctx) -> {
          connect.pass();
          ctx.resume(new IOException("refused"));
          mailbox.forEach(journal::add);
        };
    ActorRef<String> actor = system.spawn(connecting);
    connect.awaitArrival();
    actor.send("backlog");
    actor.stop();
    connect.open();
    awaitEnd(actor);
    assertEquals(List.of("backlog"), journal.lines());
  }

  private Actor<Cue> resuming(String name) {
    return (mailbox, ctx) -> {
      var puppet = new Puppet(name, journal);
      for (Cue cue : mailbox) {
        try {
          puppet.handle(cue, ctx);
        } catch (Exception e) {
          ctx.resume(e);
        }
      }
    };
  }

  @ParameterizedTest
  @EnumSource(Shape.class)
  @Tag("S-17")
  void badMessageFailsItsAskAndLeavesTheState(Shape shape) {
    ActorRef<Add> adder = system.spawn("adder", shape.adder());
    assertEquals(1_000, adder.ask(new Add("1000")));
    try (var log = new LoggedErrors()) {
      var failed = assertThrows(TargetStoppedException.class, () -> adder.ask(BAD));
      assertInstanceOf(NumberFormatException.class, failed.getCause());
      assertEquals(1_001, adder.ask(new Add("1")));
      assertEquals(
          List.of(adder + " crashed while it handled " + Add.class.getName()), log.messages());
    }
    assertEquals(List.of(BAD), deadLetters(Reason.CRASHED));
    system.crashes().expect(adder, NumberFormatException.class);
    assertEquals(1, system.counters().crashes());
    assertEquals(0, system.counters().restarts());
  }

  @ParameterizedTest
  @EnumSource(Shape.class)
  @Tag("S-17")
  void stopComesAfterTheEarlierMessagesAndIsNoCrash(Shape shape) {
    ActorRef<Add> adder = system.spawn("adder", shape.adder());
    adder.send(BAD);
    var last = adder.askAsync(new Add("1"));
    adder.stop();
    awaitEnd(adder);
    assertEquals(1, value(last));
    assertEquals(ExitReason.shutdown(), adder.exitReason().orElseThrow());
    assertEquals(1, system.counters().crashes());
  }

  @Test
  @Tag("S-17")
  void killIsRethrownAndIsNoCrash() {
    ActorRef<Cue> actor = start("actor", resuming("actor"));
    var _ = hold(actor);
    actor.kill();
    awaitEnd(actor);
    assertEquals(ExitReason.killed(), actor.exitReason().orElseThrow());
    assertEquals(0, system.counters().crashes());
  }

  @Test
  @Tag("S-17")
  void checkedExceptionAfterStopNowIsRethrownAsItIs() {
    ActorRef<Cue> actor = start("actor", resuming("actor"));
    var cause = new IOException("on purpose");
    actor.send(
        Cue.act(ctx -> {
          ctx.stopNow();
          throw cause;
        }));
    awaitEnd(actor);
    assertEquals(ExitReason.crashed(cause), actor.exitReason().orElseThrow());
    assertEquals(1, system.counters().crashes());
  }

  @Test
  @Tag("S-17")
  void escalationOfAChildIsRethrown() {
    Actor<Add> parent =
        (mailbox, ctx) -> {
          ctx.spawn(puppet("child").supervised(Supervision.escalate())).send(Cue.crash("child"));
          Shape.TAKE.adder().run(mailbox, ctx);
        };
    ActorRef<Add> ref = system.spawn("parent", parent);
    awaitEnd(ref);
    assertInstanceOf(
        EscalatedException.class, ref.exitReason().flatMap(ExitReason::failure).orElseThrow());
  }

  @Test
  @Tag("S-17")
  void loopKeepsItsChildAndItsDeferredReplies() {
    ActorRef<Cue> actor = start("actor", resuming("actor"));
    ActorRef<Cue> child = startChild(actor, "child");
    var deferred = new CompletableFuture<ReplyTo<String>>();
    var answer =
        actor.askAsync(
            Cue.question((asked, ctx) -> {
              deferred.complete(ctx.deferReply(asked));
              throw new IOException("after the deferral");
            }),
            AGES);
    settled(actor);
    assertTrue(child.isAlive());
    value(deferred).reply("later");
    assertEquals("later", value(answer));
  }

  @Test
  @Tag("S-17")
  void periodicTimerContinuesAfterItsTickHasThrown() {
    ActorRef<Cue> actor = start("actor", resuming("actor"));
    tell(actor, ctx -> ctx.timers().startWithFixedDelay("key", Cue.crash("tick"), SECOND));
    system.advanceThrough(SECOND.multipliedBy(3));
    assertEquals(3, system.counters().crashes());
  }

  @Test
  @Tag("S-17")
  void interruptOfABadMessageDoesNotReachTheNextOne() {
    ActorRef<Cue> actor = start("actor", resuming("actor"));
    actor.send(
        Cue.act(_ -> {
          Thread.currentThread().interrupt();
          throw new IOException("interrupted");
        }));
    boolean isInterrupted = in(actor, _ -> Thread.currentThread().isInterrupted());
    assertFalse(isInterrupted);
  }

  @Test
  @Tag("S-17")
  void selectorThatThrowsInsideAMessageFailsOnlyThatMessage() {
    Actor<Add> pairing =
        (mailbox, ctx) -> {
          for (Add first : mailbox) {
            try {
              ctx.reply(first, first.equals(BAD) ? 5 : mailbox.receive(Shape::positive).hashCode());
            } catch (Exception e) {
              ctx.resume(e);
            }
          }
        };
    ActorRef<Add> actor = system.spawn("actor", pairing);
    var first = actor.askAsync(new Add("1"));
    assertEquals(5, actor.ask(BAD));
    failure(TargetStoppedException.class, first);
  }

  @Test
  @Tag("S-17")
  void anotherThreadCannotResumeAnActor() {
    Context<Cue> ctx = in(start("actor", resuming("actor")), it -> it);
    var rejected = assertThrows(IllegalStateException.class, () -> ctx.resume(new IOException()));
    assertSays(rejected, "Context.resume");
  }

  @Test
  @Tag("S-14")
  void rejectionOfResumeForALoopShowsTheCatchBlock() {
    assertSays(
        assertThrows(
            IllegalArgumentException.class, () -> puppet("loop").supervised(Supervision.resume())),
        "catch (Exception e) { ctx.resume(e); }");
  }

  @ParameterizedTest
  @EnumSource(Style.class)
  @Tag("S-2")
  void logOfACrashSaysThatTheRestartLosesTheSavedState(Style style) {
    Actor<Add> adder = style.<Add>actor(() -> new Sum()::add).supervised(Restart.always());
    ActorRef<Add> ref = system.spawn("adder", adder);
    try (var log = new LoggedErrors()) {
      ref.send(BAD);
      assertFalse(log.next("crashed").contains("state"), "nothing was saved yet");
      ref.send(new Add("1"));
      ref.send(BAD);
      String line = log.next("crashed");
      assertTrue(line.contains("loses the state that it has saved"), line);
      assertTrue(line.contains(style == Style.LOOP ? "ctx.resume(e)" : "Supervision.resume()"));
    }
  }

  @Test
  @Tag("S-2")
  void logOfACrashSaysThatANamedActorLosesTheSavedState() {
    Actor<Add> adder = Style.LOOP.actor(() -> new Sum()::add);
    ActorRef<Add> ref = system.actor(ActorType.of("adder", Add.class, () -> adder), "ada");
    try (var log = new LoggedErrors()) {
      ref.send(new Add("1"));
      ref.send(BAD);
      assertTrue(log.next("crashed").contains("loses the state that it has saved"));
    }
  }
}
