package dev.talma.actors.mailboxes;

import static dev.talma.Selection.skip;
import static dev.talma.Selection.take;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.ActorRef;
import dev.talma.ActorStoppingException;
import dev.talma.ExitReason;
import dev.talma.Mailbox;
import dev.talma.TargetStoppedException;
import dev.talma.actors.contract.Contract;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.Style;
import dev.talma.observation.DeadLetter.Reason;
import dev.talma.observation.SystemEvent;
import dev.talma.testkit.Gate;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests selective receives that still wait when the actor is stopped or killed.
class ReceiveAndEndTest extends Contract {

  @Override
  public Style style() {
    return Style.LOOP;
  }

  private static String receive(Mailbox<String> mailbox, String wanted) {
    return mailbox.receive(message -> message.equals(wanted) ? take(message) : skip());
  }

  private static ExitReason end(
      dev.talma.testkit.EventLog<SystemEvent.Stopped> log, ActorRef<?> ref) {
    return log.expect("the end of " + ref, event -> event.ref().equals(ref)).reason();
  }

  @Test
  @Tag("R-7")
  void stopEndsReceiveAndActorWithReasonOfStop() {
    var stopped = system.record(SystemEvent.Stopped.class);
    Gate gate = system.gate("filled");
    ActorRef<String> actor =
        system.spawn(
            "actor",
            (mailbox, ctx) -> {
              gate.pass();
              try {
                receive(mailbox, "never");
              } catch (ActorStoppingException e) {
                journal.add(e.getMessage());
                throw e;
              }
            });
    gate.awaitArrival();
    actor.send("skipped");
    actor.stop(ExitReason.shutdown("tired"));
    actor.send("never");
    gate.open();
    assertEquals(ExitReason.shutdown("tired"), end(stopped, actor));
    assertEquals(0, system.counters().crashes());
    assertEquals(List.of("skipped", "never"), deadLetters(Reason.STOPPED));
    journal.expect("contract:/actor was asked to stop while it waited in a selective receive");
  }

  @Test
  @Tag("R-8")
  void actorThatIgnoresStopReceivesNothingMore() {
    var stopped = system.record(SystemEvent.Stopped.class);
    ActorRef<String> actor =
        system.spawn((mailbox, ctx) -> {
          assertThrows(ActorStoppingException.class, () -> receive(mailbox, "never"));
          assertThrows(ActorStoppingException.class, () -> receive(mailbox, "never"));
          for (String message : mailbox) {
            journal.add(message);
          }
          journal.add("end");
        });
    actor.stop();
    actor.send("late");
    assertEquals(ExitReason.shutdown(), end(stopped, actor));
    journal.expect("end");
  }

  @Test
  @Tag("R-7")
  void stopDuringReceiveFailsRequestThatIsBeingHandled() {
    ActorRef<Cue> actor =
        system.spawn((mailbox, ctx) -> {
          for (Cue cue : mailbox) {
            journal.add("handling");
            mailbox.receive(each -> skip());
          }
        });
    Cue.Question question = Cue.question((asked, ctx) -> {});
    var answer = actor.askAsync(question, AGES);
    journal.await("handling");
    actor.stop();
    assertEquals(ExitReason.shutdown(), failure(TargetStoppedException.class, answer).reason());
    awaitEnd(actor);
    assertEquals(List.of(question), deadLetters(Reason.STOPPED));
  }

  @Test
  @Tag("R-7")
  void exitOfLinkedActorEndsReceiveLikeStop() {
    var stopped = system.record(SystemEvent.Stopped.class);
    ActorRef<Cue> linked = start("linked");
    ActorRef<String> actor =
        system.spawn((mailbox, ctx) -> {
          ctx.link(linked);
          journal.add("waits");
          receive(mailbox, "never");
        });
    journal.awaitLine("waits");
    linked.stop(ExitReason.shutdown("tired"));
    assertEquals(ExitReason.shutdown("tired"), end(stopped, actor));
  }

  @Test
  @Tag("R-9")
  void killEndsReceiveWithoutCleanUp() {
    var stopped = system.record(SystemEvent.Stopped.class);
    ActorRef<String> actor =
        system.spawn((mailbox, ctx) -> {
          journal.add("waits");
          receive(mailbox, "never");
          journal.add("goes on");
        });
    journal.awaitLine("waits");
    actor.kill();
    assertEquals(ExitReason.killed(), end(stopped, actor));
    journal.expect("waits");
  }
}
