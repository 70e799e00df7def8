package dev.talma.actors.supervision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Backoff;
import dev.talma.Cancellable;
import dev.talma.ExitReason;
import dev.talma.Restart;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.StyledContract;
import dev.talma.observation.HandledMessage;
import dev.talma.observation.SystemEvent;
import dev.talma.support.NeedsBareSystem;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests which exceptions count as a crash, and which events and signals a crash causes.
@BothStyles
class CrashKindsTest extends StyledContract {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Restart AFTER_A_SECOND = Restart.always().backoff(Backoff.fixed(SECOND));

  @Test
  @Tag("S-8")
  void crashRestartAndStopArePublishedAsEvents() {
    var events = system.record(SystemEvent.class);
    ActorRef<Cue> actor = start("actor", puppet("actor").supervised(AFTER_A_SECOND));
    IllegalStateException cause = new IllegalStateException("on purpose");
    Cue crash =
        Cue.act(ctx -> {
          throw cause;
        });
    actor.send(crash);
    system.advance(SECOND);
    actor.stop();
    awaitEnd(actor);
    system.settle();
    List<SystemEvent> lives =
        events.all().stream().filter(e -> !(e instanceof SystemEvent.DeadLettered)).toList();
    assertEquals(
        List.of(
            new SystemEvent.Started(actor),
            new SystemEvent.Crashed(actor, Cue.Act.class.getName(), cause, List.of()),
            new SystemEvent.Restarting(actor, SECOND),
            new SystemEvent.Stopped(actor, ExitReason.shutdown())),
        lives);
  }

  @Test
  @Tag("S-8")
  void crashAtStartReportsNoMessageType() {
    Actor<Cue> broken =
        style.actor(() -> {
          throw new IllegalStateException("at the start");
        });
    ActorRef<Cue> actor = system.spawn("actor", broken);
    assertEquals("none", system.crashes().expect(actor).messageType());
  }

  private static final String ACT = Cue.Act.class.getName();

  @Test
  @Tag("V-15")
  @NeedsBareSystem("expects no history, but a system with tracing always records one")
  void crashShowsMessagesThatLedToIt() {
    ActorRef<Cue> a = start("a");
    ActorRef<Cue> b = start("b");
    ActorRef<Cue> c = start("c");
    Cue boom = Cue.crash("on purpose");
    Cue.Question question = Cue.question((_, _) -> c.send(boom));
    Cue way = Cue.act(ctx -> ctx.schedule(Cue.act(_ -> b.send(question)), SECOND));
    Cancellable recording = system.recordHistory();
    a.send(way);
    system.advance(SECOND);
    assertEquals(
        List.of(
            new HandledMessage("contract:/a", ACT),
            new HandledMessage("contract:/a", ACT),
            new HandledMessage("contract:/b", Cue.Question.class.getName())),
        system.crashes().expect(c).history());

    recording.cancel();
    ActorRef<Cue> d = start("d");
    tell(a, _ -> d.send(boom));
    assertEquals(List.of(), system.crashes().expect(d).history());
  }

  @Test
  @Tag("V-15")
  void historyOfEndlessMessagesHasLimit() {
    ActorRef<Cue> a = start("a");
    Cancellable _ = system.recordHistory();
    a.send(steps(a, 100));
    int length = system.crashes().expect(a).history().size();
    assertTrue(length >= 8 && length < 16, () -> length + " messages");
  }

  /// {@return a message that makes an actor send itself another message, and crash in the end}
  private static Cue steps(ActorRef<Cue> actor, int left) {
    return left == 0 ? Cue.crash("at last") : Cue.act(_ -> actor.send(steps(actor, left - 1)));
  }

  @Test
  @Tag("L-3")
  void stackOverflowIsCrashThatRestartsActor() {
    ActorRef<Cue> actor = start("actor", puppet("actor").supervised(Restart.always()));
    actor.send(Cue.act(_ -> endless(1)));
    settled(actor);
    system.crashes().expect(actor, StackOverflowError.class);
    assertEquals(1, system.counters().restarts());
  }

  @SuppressWarnings("InfiniteRecursion") // on purpose
  private static long endless(long depth) {
    return endless(depth + 1) + 1;
  }
}
