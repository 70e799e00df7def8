package dev.talma.actors.links;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import ch.qos.logback.classic.Level;
import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Restart;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.StyledContract;
import dev.talma.otp.Task;
import dev.talma.otp.TaskSupervisor;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.Gate;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the crash of a linked actor beside the supervision of the other actor.
@BothStyles
class LinkedCrashTest extends StyledContract {

  /// Lets `linked` crash while `actor` handles a message, and then lets `actor` crash at that message.
  private void crashBoth(ActorRef<Cue> actor, ActorRef<Cue> linked) {
    Gate gate = system.gate("before the crash");
    actor.send(
        Cue.act(_ -> {
          gate.pass();
          throw new IllegalStateException("on purpose");
        }));
    gate.awaitArrival();
    linked.send(Cue.crash("linked"));
    awaitEnd(linked);
    gate.open();
  }

  /// Lets `actor` crash at the `join` of a task that fails.
  private void crashAtATask(ActorRef<Cue> actor) {
    actor.send(
        Cue.act(ctx -> {
          int _ = Task.async(ctx, () -> Integer.parseInt("five")).join();
        }));
  }

  private ActorRef<Cue> startRestarting() {
    return start("actor", puppet("actor").supervised(Restart.always()));
  }

  @Test
  @Tag("W-7")
  void restartKeepsTheExitSignalOfALinkedChildThatIsNoTask() {
    ActorRef<Cue> session = startRestarting();
    ActorRef<Cue> reader = in(session, ctx -> ctx.spawnLinked(puppet("reader")));
    crashBoth(session, reader);
    awaitEnd(session);
    assertEquals(reader.exitReason(), session.exitReason());
  }

  @Test
  @Tag("W-7")
  void restartDropsTheExitSignalOfATaskOfTheCrashedRun() {
    ActorRef<Cue> actor = startRestarting();
    crashAtATask(actor);
    settled(actor); // the exit signal may be behind this request, but not behind the next one
    settled(actor);
    assertEquals(1, system.counters().restarts());
  }

  @Test
  @Tag("W-7")
  void restartDropsTheExitSignalOfATaskUnderATaskSupervisor() {
    TaskSupervisor tasks = TaskSupervisor.start(system, "tasks");
    ActorRef<Cue> actor = startRestarting();
    actor.send(
        Cue.act(ctx -> {
          int _ = tasks.async(ctx, () -> Integer.parseInt("five")).join();
        }));
    settled(actor); // the exit signal may be behind this request, but not behind the next one
    settled(actor);
    assertEquals(1, system.counters().restarts());
  }

  @Test
  @Tag("W-7")
  void nextRunDoesNotTrapTheExitOfAFormerTask() {
    Actor<Cue> trapping =
        (mailbox, ctx) -> {
          ctx.trapExits(_ -> Cue.note("exit"));
          puppet("actor").run(mailbox, ctx);
        };
    ActorRef<Cue> actor = start("actor", trapping.supervised(Restart.always()));
    crashAtATask(actor);
    settled(actor); // the exit signal may be behind this request, but not behind the next one
    settled(actor);
    assertEquals(List.of(), journal.of("actor: exit"));
  }

  @Test
  @Tag("W-6")
  void restartKeepsTheExitSignalOfAnActorThatIsNoChild() {
    ActorRef<Cue> other = start("other");
    ActorRef<Cue> actor = startRestarting();
    tell(actor, ctx -> ctx.link(other));
    crashBoth(actor, other);
    awaitEnd(actor);
    assertEquals(other.exitReason(), actor.exitReason());
  }

  @Test
  @Tag("W-2")
  void supervisedActorLogsThatTheCrashOfItsCurrentChildEndsIt() {
    ActorRef<Cue> actor = startRestarting();
    actor.send(Cue.crash("the first run"));
    try (var log = new LoggedErrors(Level.WARN)) {
      in(actor, ctx -> ctx.spawnLinked("child", puppet("child"))).send(Cue.crash("child"));
      awaitEnd(actor);
      assertEquals(
          List.of(
              "WARN contract:/actor ends, because the linked actor contract:/actor/child has"
                  + " crashed. Supervision does not apply to links. For a task that may fail, use"
                  + " Task.asyncNolink"),
          log.all("linked"));
    }
  }

  @Test
  @Tag("W-2")
  void linkEndsAnActorSilentlyWithoutSupervisionOrWithoutACrash() {
    ActorRef<Cue> plain = start("plain");
    ActorRef<Cue> supervised = startRestarting();
    try (var log = new LoggedErrors(Level.WARN)) {
      in(plain, ctx -> ctx.spawnLinked(puppet("child"))).send(Cue.crash("child"));
      in(supervised, ctx -> ctx.spawnLinked(puppet("child"))).stop();
      system.awaitStopped(plain, supervised);
      assertFalse(log.messages().isEmpty());
      assertEquals(List.of(), log.all("linked"));
    }
  }
}
