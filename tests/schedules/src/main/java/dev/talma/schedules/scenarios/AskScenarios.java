package dev.talma.schedules.scenarios;

import static dev.talma.schedules.scenarios.Actors.ECHO;
import static dev.talma.schedules.scenarios.Actors.NO_INIT;
import static dev.talma.schedules.scenarios.Actors.RESTART;
import static dev.talma.schedules.scenarios.Actors.actor;
import static dev.talma.schedules.scenarios.Actors.echo;
import static dev.talma.schedules.scenarios.Actors.maybeBounded;
import static dev.talma.schedules.scenarios.Actors.onNote;
import static dev.talma.schedules.scenarios.Checks.await;
import static dev.talma.schedules.scenarios.Checks.awaitEnd;
import static dev.talma.schedules.scenarios.Checks.check;
import static dev.talma.schedules.scenarios.Checks.log;
import static dev.talma.schedules.scenarios.Checks.settle;
import static dev.talma.schedules.scenarios.Choices.LONG;
import static dev.talma.schedules.scenarios.Choices.choose;
import static dev.talma.schedules.scenarios.Choices.jitter;
import static dev.talma.schedules.scenarios.Choices.maybe;
import static dev.talma.schedules.scenarios.Choices.maybeAwaitQuiet;
import static dev.talma.schedules.scenarios.Choices.momentOrLong;
import static dev.talma.schedules.scenarios.Ending.CRASH;
import static dev.talma.schedules.scenarios.Ending.KILL;
import static dev.talma.schedules.scenarios.Ending.NONE;
import static dev.talma.schedules.scenarios.Ending.QUIT;
import static dev.talma.schedules.scenarios.Ending.STOP;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.AskException;
import dev.talma.AskInterruptedException;
import dev.talma.NoProcessException;
import dev.talma.ReplyTo;
import dev.talma.TalmaException;
import dev.talma.schedules.Scenario;
import dev.talma.schedules.scenarios.Msg.Do;
import dev.talma.schedules.scenarios.Msg.Get;
import dev.talma.schedules.scenarios.Msg.Note;
import dev.talma.schedules.scenarios.Msg.Step;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Asks race with their replies, their timeouts, and the end of their targets.
public final class AskScenarios {
  private enum Reply {
    DIRECT,
    DEFERRED,
    FORWARDED,
    NEVER
  }

  private enum Form {
    BLOCKING,
    FUTURE,
    CANCELLED_FUTURE,
    INTERRUPTED,
    FROM_CONTEXT
  }

  private AskScenarios() {}

  /// {@return the reply to a blocking ask, or its exception}
  static Object outcomeOf(ActorRef<Msg> target, int id, Duration timeout) {
    try {
      return target.ask(new Get(id), timeout);
    } catch (AskException e) {
      return e;
    }
  }

  /// Each form of ask meets each form of reply, a timeout, a cancellation and an end.
  @Scenario(
      promises = {"A-1", "F-1", "F-3", "F-4", "F-8", "L-11"},
      seeds = 2_500)
  public static void askHasOneOutcome() throws Exception {
    try (var race = new Race()) {
      Reply reply =
          choose(Reply.DIRECT, Reply.DIRECT, Reply.DEFERRED, Reply.FORWARDED, Reply.NEVER);
      Ending ending = maybe("ends") ? Ending.any() : NONE;
      Queue<Integer> replied = log();
      Queue<Object> outcomes = log();
      Actor<Msg> code = replying(reply, race.system.spawn(echo()), replied);
      var target = race.system.spawn(maybe("restarts") ? code.supervised(RESTART) : code);
      maybeAwaitQuiet();
      for (int id : List.of(0, 1)) {
        Duration timeout = momentOrLong();
        startAsk(
            race,
            target,
            id,
            timeout,
            outcome -> {
              outcomes.add(outcome);
              check(
                  outcome.equals(id) || outcome instanceof AskException,
                  "a wrong outcome",
                  outcome);
              check(
                  !(outcome instanceof NoProcessException) || target.isEnding(),
                  "isEnding() is late");
              if (timeout.equals(LONG) && outcome instanceof AskException) {
                check(!replied.contains(id), "the reply is lost", outcome);
                check(ending != NONE || reply == Reply.NEVER, "a failure has no cause", outcome);
              }
            },
            () -> outcomes.add("given up"));
      }
      race.forkEnd(target, ending);
      race.join();
      await(() -> outcomes.size() >= 2);
      settle();
      check(outcomes.size() == 2, "an ask has two outcomes", outcomes);
    }
  }

  private static Actor<Msg> replying(Reply reply, ActorRef<Msg> assistant, Queue<Integer> replied) {
    return actor((message, ctx) -> {
      Get get = (Get) message;
      switch (reply) {
        case DIRECT -> {
          ctx.reply(get, get.id());
          replied.add(get.id());
        }
        case FORWARDED -> {
          ctx.forward(get, assistant);
          replied.add(get.id());
        }
        case DEFERRED -> {
          ReplyTo<Integer> asker = ctx.deferReply(get);
          assistant.send(new Do(_ -> asker.reply(get.id())));
        }
        case NEVER -> {}
      }
    });
  }

  private static void startAsk(
      Race race,
      ActorRef<Msg> target,
      int id,
      Duration timeout,
      Consumer<Object> onOutcome,
      Runnable onGivenUp)
      throws InterruptedException {
    var request = new Get(id);
    switch (maybe("blocking") ? Form.BLOCKING : choose(Form.values())) {
      case BLOCKING -> race.forkAnywhere(() -> onOutcome.accept(outcomeOf(target, id, timeout)));
      case FUTURE ->
          race.forkAnywhere(() -> {
            var _ =
                target
                    .askAsync(request, timeout)
                    .whenComplete((value, e) -> onOutcome.accept(e == null ? value : e));
          });
      case CANCELLED_FUTURE ->
          race.fork(() -> {
            var future = target.askAsync(request, timeout);
            jitter();
            future.cancel(true);
            onGivenUp.run();
          });
      case INTERRUPTED -> {
        race.fork(() -> {
          Object outcome = outcomeOf(target, id, timeout);
          if (outcome instanceof AskInterruptedException) {
            check(Thread.interrupted(), "the interrupt flag is lost");
            onGivenUp.run();
          } else {
            onOutcome.accept(outcome);
          }
        });
        jitter();
        race.interruptLastThread();
      }
      case FROM_CONTEXT ->
          race.system.spawn(
              actor(
                  ctx -> ctx.ask(target, request, timeout, Note::new, Note::new),
                  onNote(onOutcome)));
    }
  }

  /// Clients ask many times in a row, so each reply meets an asker that spins, parks or wakes.
  @Scenario(
      promises = {"A-1", "M-2"},
      seeds = 1_200)
  public static void askRepeatedly() throws Exception {
    try (var race = new Race()) {
      var target =
          race.system.spawn(
              maybeBounded(
                  actor((message, ctx) -> {
                    jitter();
                    ECHO.handle(message, ctx);
                  }),
                  1));
      for (int client = choose(1, 2); client > 0; client--) {
        race.forkAnywhere(() -> {
          for (int id = 0; id < 4; id++) {
            check(target.ask(new Get(id)) == id, "a wrong reply");
          }
        });
      }
      race.join();
    }
  }

  /// Two workers get the same question, and race for the reply while one of them ends.
  @Scenario(
      promises = {"P-3", "CA-6"},
      seeds = 900)
  public static void askSeveralTargets() throws Exception {
    try (var race = new Race()) {
      List<ActorRef<Msg>> workers = List.of(race.system.spawn(echo()), race.system.spawn(echo()));
      Queue<Object> outcomes = log();
      Duration timeout = momentOrLong();
      if (maybe("forwarded")) {
        var front =
            race.system.spawn(
                actor((message, ctx) -> workers.forEach(worker -> ctx.forward(message, worker))));
        race.forkAnywhere(() -> outcomes.add(outcomeOf(front, 7, timeout)));
      } else {
        Step askAll =
            ctx -> ctx.askAll(List.of(0, 1), workers::get, new Get(7), timeout, Note::new);
        race.system.spawn(actor(askAll, onNote(outcomes::add)));
      }
      race.forkEnd(workers.getFirst(), Ending.any());
      race.join();
      await(() -> !outcomes.isEmpty());
      settle();
      check(outcomes.size() == 1, "an ask has two outcomes", outcomes);
    }
  }

  /// Actors in a ring ask their neighbours. Only a closed ring may be reported as a deadlock, once.
  @Scenario(promises = "F-11", seeds = 1_200)
  public static void askInARing() throws Exception {
    try (var race = new Race()) {
      int size = choose(2, 3);
      boolean isClosed = maybe("closed ring");
      Queue<Object> outcomes = log();
      List<ActorRef<Msg>> ring =
          Stream.generate(() -> race.system.spawn(echo())).limit(size).toList();
      maybeAwaitQuiet();
      int askers = isClosed ? size : size - 1;
      for (int i = 0; i < askers; i++) {
        var next = ring.get((i + 1) % size);
        ring.get(i).send(new Do(_ -> outcomes.add(outcomeOf(next, 0, LONG))));
      }
      await(() -> outcomes.size() == askers);
      long failures = outcomes.stream().filter(AskException.class::isInstance).count();
      check(failures <= (isClosed ? 1 : 0), "a false deadlock", outcomes);
    }
  }

  /// An actor replies, and then asks its asker, which may not have woken yet. That is no deadlock.
  @Scenario(promises = "F-11", seeds = 600)
  public static void askBackAfterReply() throws Exception {
    try (var race = new Race()) {
      Queue<Object> outcomes = log();
      var first = race.system.spawn(echo());
      var second =
          race.system.spawn(
              actor((message, ctx) -> {
                ECHO.handle(message, ctx);
                outcomes.add(outcomeOf(first, 0, LONG));
              }));
      maybeAwaitQuiet();
      first.send(new Do(_ -> outcomes.add(outcomeOf(second, 0, LONG))));
      await(() -> outcomes.size() == 2);
      check(List.copyOf(outcomes).equals(List.of(0, 0)), "a false deadlock", outcomes);
    }
  }

  /// Children ask their parent, while the parent waits for their end. No ask waits for its timeout.
  @Scenario(promises = "F-12", seeds = 1_800)
  public static void askEndingParent() throws Exception {
    try (var race = new Race()) {
      Ending ending = choose(CRASH, CRASH, STOP, QUIT, KILL);
      boolean asksInCleanUp = maybe("ask in the clean-up");
      var parent = new CompletableFuture<ActorRef<Msg>>();
      Runnable ask =
          () -> {
            try {
              parent.join().ask(new Get(0));
            } catch (TalmaException _) {
              // Each quick outcome is right. The scheduler reports a wait for the timeout as a
              // hang.
            }
          };
      Actor<Msg> child = actor(NO_INIT, (_, _) -> ask.run(), asksInCleanUp ? ask : () -> {});
      Step spawnChildren =
          ctx -> {
            if (parent.complete(ctx.self())) {
              for (int i = 0; i < 2; i++) {
                ctx.spawn(child).send(asksInCleanUp ? new Do(NO_INIT) : new Note(0));
              }
            }
          };
      var target =
          race.namedOrSpawned(maybeBounded(actor(spawnChildren, ECHO).supervised(RESTART), 1));
      parent.join();
      jitter();
      ending.applyTo(target);
      if (ending == CRASH) {
        target.ask(new Get(1), Duration.ofSeconds(30));
      } else if (ending != QUIT) {
        awaitEnd(target);
      }
    }
  }
}
