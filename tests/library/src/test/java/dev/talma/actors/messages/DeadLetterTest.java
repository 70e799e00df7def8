package dev.talma.actors.messages;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.StyledContract;
import dev.talma.observation.DeadLetter;
import dev.talma.observation.DeadLetter.Reason;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests dead letters: messages that a mailbox has accepted, but no actor has handled.
@BothStyles
class DeadLetterTest extends StyledContract {
  private static final Cue LATE = Cue.note("late");
  private static final Cue FIRST = Cue.note("first");
  private static final Cue SECOND = Cue.note("second");

  @Test
  @Tag("M-7")
  void sendToActorThatHasEndedDoesNotThrow() {
    ActorRef<Cue> actor = start("actor");
    actor.stop();
    awaitEnd(actor);
    assertDoesNotThrow(() -> actor.send(LATE));
    system.deadLetters().expect(LATE, Reason.NO_PROCESS);
  }

  @Test
  @Tag("M-7")
  void deadLetterNamesMessageTargetSenderAndReason() {
    ActorRef<Cue> actor = start("actor");
    ActorRef<Cue> sender = start("sender");
    system.settle(); // waits until the first message is handled completely
    actor.kill();
    awaitEnd(actor);
    sender.send(Cue.act(_ -> actor.send(LATE)));
    assertEquals(
        new DeadLetter(LATE, actor, Optional.of(sender), Reason.NO_PROCESS),
        system.deadLetters().expectTo(actor));
  }

  @Test
  @Tag("M-8")
  void messagesBehindStopAreDeadLettersWithReasonStopped() {
    ActorRef<Cue> actor = start("actor");
    var gate = hold(actor);
    actor.stop();
    actor.send(FIRST);
    actor.send(SECOND);
    gate.open();
    awaitEnd(actor);
    system.settle();
    assertEquals(List.of(FIRST, SECOND), deadLetters(Reason.STOPPED));
  }

  @Test
  @Tag("M-8")
  void messagesOfKilledActorAreDeadLettersWithReasonStopped() {
    ActorRef<Cue> actor = start("actor");
    hold(actor);
    actor.send(FIRST);
    actor.send(SECOND);
    actor.kill();
    awaitEnd(actor);
    system.settle();
    List<Object> dead = deadLetters(Reason.STOPPED);
    assertEquals(3, dead.size(), "the message in hand, and two waiting messages: " + dead);
    assertTrue(dead.containsAll(List.of(FIRST, SECOND)));
  }

  @Test
  @Tag("M-8")
  void messagesAfterStopNowAreDeadLettersWithReasonStopped() {
    ActorRef<Cue> actor = start("actor");
    var gate = hold(actor);
    actor.send(Cue.act(ctx -> ctx.stopNow()));
    actor.send(FIRST);
    gate.open();
    awaitEnd(actor);
    system.deadLetters().expect(FIRST, Reason.STOPPED);
  }

  @Test
  @Tag("M-8")
  void crashMakesFailedAndWaitingMessagesDeadLetters() {
    ActorRef<Cue> actor = start("actor");
    var gate = hold(actor);
    Cue crash = Cue.crash("on purpose");
    actor.send(crash);
    actor.send(FIRST);
    actor.send(SECOND);
    gate.open();
    awaitEnd(actor);
    system.settle();
    assertEquals(List.of(crash, FIRST, SECOND), deadLetters(Reason.CRASHED));
  }

  @Test
  @Tag("M-8")
  void deadLettersAreCountedByReason() {
    ActorRef<Cue> stopped = start("stopped");
    ActorRef<Cue> crashed = start("crashed");
    var gate = hold(stopped);
    stopped.stop();
    stopped.send(FIRST);
    gate.open();
    awaitEnd(stopped);
    stopped.send(LATE);
    stopped.send(LATE);
    crashed.send(Cue.crash("on purpose"));
    awaitEnd(crashed);
    system.settle();
    var counters = system.counters();
    assertEquals(2, counters.deadLetters(Reason.NO_PROCESS));
    assertEquals(1, counters.deadLetters(Reason.STOPPED));
    assertEquals(1, counters.deadLetters(Reason.CRASHED));
    assertEquals(0, counters.deadLetters(Reason.OVERFLOW));
    assertEquals(0, counters.deadLetters(Reason.ABANDONED));
    assertEquals(4, counters.deadLettersTotal());
    assertEquals(
        Reason.values().length,
        counters.deadLetters().size(),
        "the map has an entry for every reason");
  }
}
