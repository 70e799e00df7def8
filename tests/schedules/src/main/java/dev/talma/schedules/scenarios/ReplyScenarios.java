package dev.talma.schedules.scenarios;

import static dev.talma.schedules.scenarios.Actors.ECHO;
import static dev.talma.schedules.scenarios.Actors.RESTART;
import static dev.talma.schedules.scenarios.Actors.actor;
import static dev.talma.schedules.scenarios.Actors.maybeBounded;
import static dev.talma.schedules.scenarios.Actors.onNote;
import static dev.talma.schedules.scenarios.AskScenarios.outcomeOf;
import static dev.talma.schedules.scenarios.Checks.await;
import static dev.talma.schedules.scenarios.Checks.check;
import static dev.talma.schedules.scenarios.Checks.log;
import static dev.talma.schedules.scenarios.Checks.settle;
import static dev.talma.schedules.scenarios.Choices.LONG;
import static dev.talma.schedules.scenarios.Choices.choose;
import static dev.talma.schedules.scenarios.Choices.jitter;
import static dev.talma.schedules.scenarios.Choices.maybe;
import static dev.talma.schedules.scenarios.Ending.CRASH;
import static dev.talma.schedules.scenarios.Ending.KILL;
import static dev.talma.schedules.scenarios.Ending.NONE;
import static dev.talma.schedules.scenarios.Ending.STOP;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.AskInterruptedException;
import dev.talma.MailboxFullException;
import dev.talma.Overflow;
import dev.talma.ReplyTo;
import dev.talma.RequestFailedException;
import dev.talma.TargetStoppedException;
import dev.talma.schedules.Scenario;
import dev.talma.schedules.control.Schedule;
import dev.talma.schedules.scenarios.Actors.Body;
import dev.talma.schedules.scenarios.Msg.Do;
import dev.talma.schedules.scenarios.Msg.Get;
import dev.talma.schedules.scenarios.Msg.Note;
import dev.talma.schedules.scenarios.Msg.Step;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

/// Replies race with each other, with restarts, and with full mailboxes.
public final class ReplyScenarios {
  private ReplyScenarios() {}

  /// Two threads reply to one deferred request, while a third one may fail it or end the target.
  @Scenario(
      promises = {"A-3", "A-4", "F-2", "F-4", "F-5"},
      seeds = 1_200)
  public static void replyFromSeveralThreads() throws Exception {
    try (var race = new Race()) {
      var deferred = new CompletableFuture<ReplyTo<Integer>>();
      Body defer = (message, ctx) -> deferred.complete(ctx.deferReply((Get) message));
      var target = race.system.spawn(actor(defer).supervised(RESTART));
      Ending ending = choose(NONE, NONE, CRASH, STOP, KILL);
      boolean fails = maybe("failure");
      Queue<Object> outcomes = log();
      race.forkAnywhere(() -> outcomes.add(outcomeOf(target, 0, LONG)));
      ReplyTo<Integer> asker = deferred.join();
      for (int value : List.of(1, 2)) {
        race.forkAnywhere(() -> {
          jitter();
          asker.reply(value);
          check(!asker.isOpen(), "the ask is open after a reply");
        });
      }
      if (fails) {
        race.fork(() -> asker.fail(new PlannedCrash()));
      }
      race.forkEnd(target, ending);
      race.join();

      Object outcome = outcomes.element();
      long late = race.system.counters().lateReplies();
      check(
          outcome instanceof Integer
              || (fails && outcome instanceof RequestFailedException)
              || (ending != NONE && outcome instanceof TargetStoppedException),
          "a wrong outcome",
          outcome);
      check(fails || late == (outcome instanceof Integer ? 1 : 2), "not one winner", outcome, late);
    }
  }

  /// Two threads reply to a request whose reply goes to an actor, which may end.
  @Scenario(
      promises = {"SR-1", "SR-3"},
      seeds = 600)
  public static void replyToReference() throws Exception {
    try (var race = new Race()) {
      Queue<Integer> replies = log();
      Ending ending = choose(NONE, NONE, STOP, KILL);
      var inlet = new CompletableFuture<ActorRef<Integer>>();
      var receiver =
          race.system.spawn(
              maybeBounded(
                  actor(
                      ctx -> inlet.complete(ctx.adapt(Integer.class, Note::new)),
                      onNote(it -> replies.add((Integer) it))),
                  1));
      var deferred = new CompletableFuture<ReplyTo<Integer>>();
      var target =
          race.system.spawn(actor((get, ctx) -> deferred.complete(ctx.deferReply((Get) get))));
      target.send(new Get(0), inlet.join());
      ReplyTo<Integer> asker = deferred.join();
      race.forkAnywhere(() -> asker.reply(1));
      race.forkAnywhere(() -> asker.reply(2));
      race.forkEnd(receiver, ending);
      race.join();
      settle();
      long counted = replies.size() + race.deadLetterCount();
      check(
          counted == 1 || (ending == KILL && counted == 2 && replies.size() == 1),
          "not one reply",
          replies,
          counted);
    }
  }

  /// The reply to a `ctx.ask` meets the restart of the asker. The next run must not get it.
  @Scenario(
      promises = {"CA-1", "CA-5"},
      seeds = 900)
  public static void replyDuringRestartOfAsker() throws Exception {
    try (var race = new Race()) {
      var runs = new AtomicInteger();
      Queue<Object> replies = log();
      var target =
          race.system.spawn(
              actor((message, ctx) -> {
                jitter();
                ECHO.handle(message, ctx);
              }));
      Step ask = ctx -> ctx.ask(target, new Get(runs.incrementAndGet()), Note::new);
      Body record =
          onNote(reply -> {
            check(reply.equals(runs.get()), "a run has got the reply of another run", reply);
            replies.add(reply);
          });
      var asker = race.system.spawn(actor(ask, record).supervised(RESTART));
      race.forkEnd(asker, CRASH);
      race.forkEnd(asker, CRASH);
      race.join();
      await(() -> replies.contains(3));
      check(Set.copyOf(replies).size() == replies.size(), "a reply is doubled", replies);
    }
  }

  /// Asks meet a mailbox that rejects or drops requests. An ask fails only if it is not handled.
  @Scenario(
      promises = {"F-9", "B-3", "B-4"},
      seeds = 900)
  public static void askFullMailbox() throws Exception {
    try (var race = new Race()) {
      Queue<Integer> handled = log();
      Map<Integer, Object> outcomes = new ConcurrentHashMap<>();
      Overflow overflow = choose(Overflow.REJECT, Overflow.DROP_NEWEST, Overflow.DROP_OLDEST);
      var target = race.system.spawn(recordingIds(handled).bounded(1, overflow));
      for (int id : List.of(0, 1, 2)) {
        boolean blocks = maybe("blocking");
        race.forkAnywhere(() ->
            outcomes.put(id, blocks ? outcomeOf(target, id, LONG) : outcomeOfFuture(target, id)));
      }
      race.join();
      Schedule.awaitQuiet();
      check(!handled.isEmpty(), "an empty mailbox has rejected a request");
      outcomes.forEach((id, outcome) ->
          check(
              handled.contains(id) ? outcome.equals(id) : outcome instanceof MailboxFullException,
              "a wrong outcome",
              outcome,
              handled));
    }
  }

  /// An ask is interrupted while it waits for room, just when the room comes.
  @Scenario(
      promises = {"B-5", "B-6", "F-8"},
      seeds = 900)
  public static void interruptAskThatWaitsForRoom() throws Exception {
    try (var race = new Race()) {
      Queue<Integer> handled = log();
      var gate = new Semaphore(0);
      var target = race.system.spawn(recordingIds(handled).bounded(1, Overflow.BLOCK));
      boolean blocks = maybe("blocking");
      target.send(new Do(_ -> gate.acquire()));
      target.send(new Get(0));
      race.forkAnywhere(() -> check(target.ask(new Get(1)) == 1, "a wrong reply"));
      race.fork(() -> {
        Object outcome = blocks ? outcomeOf(target, 2, LONG) : outcomeOfFuture(target, 2);
        check(
            outcome.equals(2)
                || (outcome instanceof AskInterruptedException && Thread.interrupted()),
            "a wrong outcome, or no interrupt flag",
            outcome);
      });
      jitter();
      race.interruptLastThread();
      jitter();
      gate.release();
      race.join();
      check(target.ask(new Get(3)) == 3, "the room is lost");
      check(Set.copyOf(handled).size() == handled.size(), "a request is doubled", handled);
    }
  }

  private static Actor<Msg> recordingIds(Queue<Integer> handled) {
    return actor((message, ctx) -> {
      handled.add(((Get) message).id());
      jitter();
      ECHO.handle(message, ctx);
    });
  }

  private static Object outcomeOfFuture(ActorRef<Msg> target, int id) {
    return target
        .askAsync(new Get(id), LONG)
        .<Object>handle((reply, e) -> e == null ? reply : e)
        .join();
  }
}
