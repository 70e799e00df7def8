package dev.talma.schedules.scenarios;

import static dev.talma.schedules.scenarios.Actors.actor;
import static dev.talma.schedules.scenarios.Actors.echo;
import static dev.talma.schedules.scenarios.Actors.maybeBounded;
import static dev.talma.schedules.scenarios.Actors.recording;
import static dev.talma.schedules.scenarios.Checks.await;
import static dev.talma.schedules.scenarios.Checks.check;
import static dev.talma.schedules.scenarios.Checks.checkOrder;
import static dev.talma.schedules.scenarios.Checks.log;
import static dev.talma.schedules.scenarios.Choices.choose;
import static dev.talma.schedules.scenarios.Choices.jitter;
import static dev.talma.schedules.scenarios.Choices.momentOrLong;
import static dev.talma.schedules.scenarios.Ending.KILL;
import static dev.talma.schedules.scenarios.Ending.NONE;
import static dev.talma.schedules.scenarios.Ending.STOP;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Mailbox;
import dev.talma.Selection;
import dev.talma.plumbing.ActorInspection;
import dev.talma.schedules.Scenario;
import dev.talma.schedules.scenarios.Msg.Do;
import dev.talma.schedules.scenarios.Msg.Note;
import dev.talma.schedules.scenarios.Msg.Num;
import dev.talma.schedules.scenarios.Msg.Step;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.locks.LockSupport;

/// Selective receives and inspections read a mailbox, while senders fill it.
public final class ReceiveScenarios {
  private ReceiveScenarios() {}

  /// A loop takes the messages of one sender first. It gets the skipped ones afterwards, in order.
  @Scenario(
      promises = {"R-1", "R-2", "B-9"},
      seeds = 900)
  public static void receiveWhileOthersSend() throws Exception {
    try (var race = new Race()) {
      Queue<Num> seen = log();
      Actor<Msg> loop =
          (mailbox, ctx) -> {
            while (seen.size() < 3) {
              mailbox
                  .<Num>receive(
                      it ->
                          it instanceof Num num && num.sender() == 1
                              ? Selection.take(num)
                              : Selection.skip(),
                      momentOrLong())
                  .ifPresentOrElse(seen::add, () -> LockSupport.parkNanos(50_000));
            }
            for (Msg message : mailbox) {
              recording(seen).handle(message, ctx);
            }
          };
      race.forkSenders(race.system.spawn(maybeBounded(loop, 4)));
      race.join();
      await(() -> seen.size() >= 6);
      checkOrder(seen, true);
    }
  }

  /// A loop sets a mark and requests an answer, while other messages come before and after the mark.
  @Scenario(
      promises = {"R-3", "M-1"},
      seeds = 900)
  public static void receiveAfterMark() throws Exception {
    try (var race = new Race()) {
      Queue<Num> seen = log();
      var answerer = race.system.spawn(echo());
      Actor<Msg> loop =
          (mailbox, ctx) -> {
            ActorRef<Msg> self = ctx.self();
            self.send(new Note("before"));
            jitter();
            Mailbox.Mark mark = mailbox.mark();
            answerer.send(new Do(_ -> self.send(new Note("after"))));
            Object note =
                mailbox.receive(
                    mark,
                    it ->
                        it instanceof Note(Object text) ? Selection.take(text) : Selection.skip());
            check(note.equals("after"), "a receive has looked before its mark");
            for (Msg message : mailbox) {
              recording(seen).handle(message, ctx);
            }
          };
      race.forkSenders(race.system.spawn(maybeBounded(loop, 8)));
      race.join();
      await(() -> seen.size() >= 6);
      checkOrder(seen, true);
    }
  }

  /// A client inspects an actor, while the actor takes messages, sets timers, and may end.
  @Scenario(
      promises = {"V-14", "M-1"},
      seeds = 900)
  public static void inspectWhileOthersSend() throws Exception {
    try (var race = new Race()) {
      Queue<Num> seen = log();
      Ending ending = choose(NONE, NONE, STOP, KILL);
      Step tick = ctx -> ctx.schedule(new Note(0), momentOrLong());
      var target = race.system.spawn(maybeBounded(actor(tick, recording(seen)), 2));
      ActorInspection inspection = ActorInspection.of(target).orElseThrow();
      race.forkSenders(target);
      race.forkEnd(target, ending);
      race.forkAnywhere(() -> {
        for (int i = 0; i < 2; i++) {
          jitter();
          Map<String, Integer> waiting = inspection.waiting(3);
          check(waiting.values().stream().mapToInt(it -> it).sum() <= 3, "too many", waiting);
          check(inspection.timers().size() <= 1, "a timer is doubled");
          check(
              inspection.handling().stream().allMatch(it -> it.message() instanceof Msg),
              "the inspection shows an internal message");
          check(inspection.asks().isEmpty() && inspection.deferred().isEmpty(), "a false ask");
        }
      });
      race.join();
      await(() -> ending == NONE ? seen.size() >= 6 : !target.isAlive());
      checkOrder(seen, true);
    }
  }
}
