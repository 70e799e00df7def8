package dev.talma.actors.supervision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.ReplyTo;
import dev.talma.Restart;
import dev.talma.Supervision;
import dev.talma.TargetStoppedException;
import dev.talma.actors.contract.Contract;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.Puppet;
import dev.talma.actors.contract.Style;
import dev.talma.observation.Counters;
import dev.talma.observation.DeadLetter.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests actors that keep their state and continue after a crash, and supervision that depends on
/// the exception.
class ResumeTest extends Contract {
  private static final Duration SECOND = Duration.ofSeconds(1);

  @Override
  public Style style() {
    return Style.HANDLER;
  }

  private ActorRef<Cue> startResuming(String name) {
    return start(name, puppet(name).supervised(Supervision.resume()));
  }

  private static Cue.Question crashingQuestion() {
    return Cue.question((_, _) -> {
      throw new IllegalStateException("on purpose");
    });
  }

  private static ExitReason.Crashed crashOf(ActorRef<?> actor) {
    return assertInstanceOf(ExitReason.Crashed.class, actor.exitReason().orElseThrow());
  }

  @Test
  @Tag("S-12")
  void resumedActorKeepsStateChildrenTimersAsksAndAdapters() {
    ActorRef<Cue> actor = startResuming("actor");
    ActorRef<Cue> child = startChild(actor, "child");
    ActorRef<Cue> other = start("other");
    CompletableFuture<ReplyTo<String>> right = new CompletableFuture<>();
    CompletableFuture<ActorRef<String>> adapter = new CompletableFuture<>();
    tell(
        actor,
        ctx -> {
          ctx.schedule(Cue.note("once"), SECOND);
          ctx.timers().startWithFixedDelay("key", Cue.note("tick"), SECOND);
          ctx.monitor(other, _ -> Cue.note("down"));
          adapter.complete(ctx.adapt(String.class, Cue::note));
          ctx.ask(
              other,
              Cue.question((asked, inner) -> right.complete(inner.deferReply(asked))),
              AGES,
              Cue::note,
              failure -> Cue.note(failure.toString()));
        });
    var deferred = new CompletableFuture<ReplyTo<String>>();
    var answer =
        actor.askAsync(
            Cue.question((asked, ctx) -> deferred.complete(ctx.deferReply(asked))), AGES);
    actor.send(Cue.crash("on purpose"));
    settled(actor);
    assertTrue(child.isAlive());
    value(deferred).reply("deferred");
    assertEquals("deferred", value(answer));
    value(right).reply("reply");
    journal.awaitLine("actor: reply");
    value(adapter).send("adapted");
    system.advance(SECOND);
    other.stop();
    journal.awaitLine("actor: down");
    assertEquals(
        List.of("actor: adapted", "actor: down", "actor: once", "actor: reply", "actor: tick"),
        journal.of("actor:").stream().sorted().toList());
    assertEquals(List.of("actor starts"), journal.of("actor starts"));
    assertEquals(0, system.counters().restarts());
    assertEquals(1, system.counters().crashes());
  }

  @Test
  @Tag("S-12")
  void messageInHandBecomesDeadLetterAndItsAskFails() {
    ActorRef<Cue> actor = startResuming("actor");
    Cue.Question question = crashingQuestion();
    var failed = failure(TargetStoppedException.class, actor.askAsync(question, AGES));
    assertInstanceOf(ExitReason.Crashed.class, failed.reason());
    settled(actor);
    assertEquals(List.of(question), deadLetters(Reason.CRASHED));
  }

  @Test
  @Tag("S-12")
  void timerGoesOnAfterItsMessageCrashesActor() {
    ActorRef<Cue> actor = startResuming("actor");
    AtomicInteger ticks = new AtomicInteger();
    Cue tick =
        Cue.act(_ -> {
          ticks.incrementAndGet();
          throw new IllegalStateException("on purpose");
        });
    tell(
        actor,
        ctx -> {
          ctx.timers().startWithFixedDelay("delay", tick, SECOND);
          ctx.scheduleEvery(tick, SECOND);
        });
    system.advance(Duration.ofSeconds(3));
    assertEquals(6, ticks.get());
  }

  @Test
  @Tag("S-12")
  void actorResumesAfterCrashOfMessageFunction() {
    ActorRef<Cue> actor = startResuming("actor");
    ActorRef<Cue> other = start("other");
    CompletableFuture<ActorRef<String>> adapter = new CompletableFuture<>();
    tell(
        actor,
        ctx -> {
          ctx.ask(other, Cue.echo("x"), _ -> null);
          ctx.monitor(other, _ -> null);
          adapter.complete(ctx.adapt(String.class, _ -> null));
        });
    awaitCount(1L, Counters::crashes);
    value(adapter).send("x");
    awaitCount(2L, Counters::crashes);
    other.stop();
    awaitCount(3L, Counters::crashes);
    settled(actor);
    assertEquals(List.of("x"), deadLetters(Reason.CRASHED));
  }

  @Test
  @Tag("S-13")
  void escalatedCrashOfChildDoesNotEndOtherChildren() {
    ActorRef<Cue> actor = startResuming("actor");
    ActorRef<Cue> child = startChild(actor, "child");
    ActorRef<Cue> escalating =
        startChild(actor, "escalating", puppet("x").supervised(Supervision.escalate()));
    escalating.send(Cue.crash("on purpose"));
    awaitEnd(escalating);
    awaitCount(2L, Counters::crashes);
    settled(actor);
    assertTrue(child.isAlive());
    assertEquals(List.of(child), in(actor, Context::children));
  }

  @Test
  @Tag("S-14")
  void crashAtStartEndsActor() {
    ActorRef<Cue> actor =
        system.spawn(
            "actor",
            Actor.<Cue>handler(
                    () -> {
                      throw new IllegalStateException("on purpose");
                    })
                .supervised(Supervision.resume()));
    awaitEnd(actor);
    assertEquals("on purpose", crashOf(actor).cause().getMessage());
  }

  @Test
  @Tag("S-15")
  void stopEndsActorAfterEarlierMessageCrashes() {
    ActorRef<Cue> actor = startResuming("actor");
    var gate = hold(actor);
    actor.send(Cue.crash("on purpose"));
    actor.send(Cue.note("handled"));
    actor.stop();
    gate.open();
    awaitEnd(actor);
    assertEquals(List.of("actor: handled"), journal.of("actor:"));
    assertEquals(ExitReason.shutdown(), actor.exitReason().orElseThrow());
  }

  @Test
  @Tag("S-14")
  void loopActorCannotResume() {
    Actor<Cue> loop = (mailbox, _) -> mailbox.forEach(_ -> {});
    assertSays(
        assertThrows(IllegalArgumentException.class, () -> loop.supervised(Supervision.resume())),
        "loop",
        "Restart");
    ActorRef<Cue> actor =
        start(
            "actor",
            Style.LOOP
                .actor(() -> new Puppet("actor", journal))
                .supervised(_ -> Supervision.resume()));
    actor.send(Cue.crash("on purpose"));
    awaitEnd(actor);
    assertEquals("on purpose", crashOf(actor).cause().getMessage());
  }

  // --- by cause

  @Test
  @Tag("S-16")
  void exceptionDecidesAboutSupervision() {
    List<String> asked = new ArrayList<>();
    ActorRef<Cue> actor =
        start(
            "actor",
            puppet("actor")
                .supervised(cause -> {
                  asked.add(cause.getMessage());
                  return switch (cause.getMessage()) {
                    case "resume" -> Supervision.resume();
                    case "restart" -> Restart.upTo(1);
                    default -> Supervision.stop();
                  };
                }));
    for (int i = 0; i < 3; i++) {
      actor.send(Cue.crash("resume"));
    }
    settled(actor);
    assertEquals(0, system.counters().restarts());
    actor.send(Cue.crash("restart"));
    settled(actor);
    assertEquals(1, system.counters().restarts(), "crashes after which it went on do not count");
    actor.send(Cue.crash("restart"));
    awaitEnd(actor);
    assertEquals(List.of("resume", "resume", "resume", "restart", "restart"), asked);
  }

  @Test
  @Tag("S-16")
  void exceptionDecidesAboutSupervisionOfLoopActor() {
    ActorRef<Cue> actor =
        start(
            "actor",
            Style.LOOP
                .actor(() -> new Puppet("actor", journal))
                .supervised(cause ->
                    cause instanceof IllegalStateException
                        ? Restart.always()
                        : Supervision.stop()));
    actor.send(Cue.crash("on purpose"));
    settled(actor);
    actor.send(
        Cue.act(_ -> {
          throw new Exception("another one");
        }));
    awaitEnd(actor);
    assertEquals(1, system.counters().restarts());
  }

  @Test
  @Tag("S-16")
  void decisionByCauseMayBeNested() {
    ActorRef<Cue> actor =
        start(
            "actor",
            puppet("actor").supervised(_ -> Supervision.byCause(_ -> Supervision.resume())));
    actor.send(Cue.crash("on purpose"));
    settled(actor);
    assertEquals(1, system.counters().crashes());
  }

  @Test
  @Tag("S-16")
  void failingSupervisionFunctionEndsActorWithItsCrash() {
    for (Style style : Style.values()) {
      Actor<Cue> actor = style.actor(() -> new Puppet("actor", journal));
      ActorRef<Cue> undecided = start("undecided", actor.supervised(_ -> null));
      ActorRef<Cue> throwing =
          start(
              "throwing",
              actor.supervised(_ -> {
                throw new IllegalArgumentException("undecided");
              }));
      for (ActorRef<Cue> each : List.of(undecided, throwing)) {
        each.send(Cue.crash("on purpose"));
        awaitEnd(each);
        assertEquals("on purpose", crashOf(each).cause().getMessage());
      }
    }
  }
}
