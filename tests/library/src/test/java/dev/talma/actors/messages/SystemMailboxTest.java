package dev.talma.actors.messages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.ActorRef;
import dev.talma.AskTimeoutException;
import dev.talma.MailboxFullException;
import dev.talma.Overflow;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.MailboxContract;
import dev.talma.actors.contract.Whisper;
import dev.talma.observation.DeadLetter.Reason;
import dev.talma.plumbing.BehaviourContext;
import dev.talma.plumbing.SystemMessages;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests that the limit of a mailbox also applies to system messages.
@BothStyles
class SystemMailboxTest extends MailboxContract {

  private final Whisper noted = Whisper.act(_ -> journal.add("actor: system"));

  private ActorRef<Cue> heeding(int capacity, Overflow overflow) {
    ActorRef<Cue> actor = start(capacity, overflow);
    tell(actor, Whisper::heed);
    return actor;
  }

  private void assertHandled(ActorRef<Cue> actor, String... lines) {
    journal.awaitLine(lines[lines.length - 1]);
    system.settle();
    assertEquals(List.of(lines), journal.of("actor:"));
    assertEquals(0, actor.waiting());
  }

  @Test
  @Tag("Y-12")
  void systemMessagesTakeUpRoom() {
    ActorRef<Cue> actor = heeding(2, Overflow.REJECT);
    Gate gate = hold(actor);
    SystemMessages.send(actor, noted);
    SystemMessages.send(actor, noted);
    assertThrows(MailboxFullException.class, () -> actor.send(Cue.note("1")));
    gate.open();
    assertHandled(actor, "actor: system", "actor: system");
    for (int i = 0; i < 10; i++) { // each handled message frees its room
      assertEquals("answer", SystemMessages.ask(actor, Whisper.echo("answer"), AGES));
    }
  }

  @Test
  @Tag("Y-12")
  void fullMailboxRejectsSystemMessages() {
    ActorRef<Cue> actor = heeding(1, Overflow.REJECT);
    Gate gate = fill(actor, 1);
    assertSays(
        assertThrows(MailboxFullException.class, () -> SystemMessages.send(actor, noted)),
        "contract:/actor",
        "Whisper$Act",
        "was not sent");
    assertThrows(
        MailboxFullException.class, () -> SystemMessages.ask(actor, Whisper.echo("x"), AGES));
    failure(MailboxFullException.class, SystemMessages.askAsync(actor, Whisper.echo("x"), AGES));
    gate.open();
    assertHandled(actor, "actor: 1");
    assertEquals(3, system.counters().rejected());
    assertEquals(0, system.counters().deadLettersTotal());
  }

  @Test
  @Tag("Y-12")
  void fullMailboxDropsNewestSystemMessages() {
    ActorRef<Cue> actor = heeding(1, Overflow.DROP_NEWEST);
    Gate gate = fill(actor, 1);
    SystemMessages.send(actor, noted);
    assertThrows(
        MailboxFullException.class, () -> SystemMessages.ask(actor, Whisper.echo("x"), AGES));
    gate.open();
    assertHandled(actor, "actor: 1");
    assertEquals(2, deadLetters(Reason.OVERFLOW).size());
  }

  @Test
  @Tag("Y-12")
  void fullMailboxDropsOldestSystemMessages() {
    ActorRef<Cue> actor = heeding(1, Overflow.DROP_OLDEST);
    Gate gate = fill(actor, 1);
    SystemMessages.send(actor, noted);
    actor.send(Cue.note("2"));
    var dropped = SystemMessages.askAsync(actor, Whisper.echo("x"), AGES);
    SystemMessages.send(actor, noted);
    failure(MailboxFullException.class, dropped);
    gate.open();
    assertHandled(actor, "actor: system");
    assertEquals(4, deadLetters(Reason.OVERFLOW).size());
  }

  @Test
  @Tag("Y-12")
  void senderOfSystemMessageWaitsForRoom() {
    ActorRef<Cue> actor = heeding(1, Overflow.BLOCK);
    Gate gate = fill(actor, 1);
    Other sender = new Other(() -> SystemMessages.send(actor, noted)).waits();
    Other asker = new Other(() -> SystemMessages.ask(actor, Whisper.echo("x"), AGES)).waits();
    gate.open();
    sender.isDone();
    asker.isDone();
    assertHandled(actor, "actor: 1", "actor: system");
  }

  @Test
  @Tag("Y-12")
  void systemAskWaitsForRoomUntilItsTimeout() {
    ActorRef<Cue> actor = heeding(1, Overflow.BLOCK);
    Gate gate = fill(actor, 1);
    Other asker =
        new Other(() -> SystemMessages.ask(actor, Whisper.echo("x"), Duration.ofSeconds(1)))
            .waits();
    system.time().advance(Duration.ofSeconds(1));
    failure(AskTimeoutException.class, asker.interrupted);
    gate.open();
    assertHandled(actor, "actor: 1");
    assertEquals(1, system.counters().rejected());
  }

  @Test
  @Tag("Y-12")
  void redeliveredSystemMessageMayExceedBound() {
    ActorRef<Cue> actor = heeding(1, Overflow.REJECT);
    boolean[] seen = new boolean[1];
    SystemMessages.send(
        actor,
        Whisper.act(ctx -> {
          if (!seen[0]) {
            seen[0] = true;
            BehaviourContext.of(ctx).hold().redeliver();
          } else {
            journal.add("actor: again");
          }
        }));
    journal.awaitLine("actor: again");
    Gate gate = fill(actor, 1);
    assertThrows(MailboxFullException.class, () -> SystemMessages.send(actor, noted));
    gate.open();
    assertHandled(actor, "actor: again", "actor: 1");
  }
}
