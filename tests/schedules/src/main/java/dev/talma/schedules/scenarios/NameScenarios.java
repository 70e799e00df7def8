package dev.talma.schedules.scenarios;

import static dev.talma.schedules.scenarios.Actors.ECHO;
import static dev.talma.schedules.scenarios.Actors.RESTART;
import static dev.talma.schedules.scenarios.Actors.actor;
import static dev.talma.schedules.scenarios.Actors.echo;
import static dev.talma.schedules.scenarios.Actors.maybeBounded;
import static dev.talma.schedules.scenarios.Actors.recording;
import static dev.talma.schedules.scenarios.Actors.typeOf;
import static dev.talma.schedules.scenarios.AskScenarios.outcomeOf;
import static dev.talma.schedules.scenarios.Checks.await;
import static dev.talma.schedules.scenarios.Checks.awaitEnd;
import static dev.talma.schedules.scenarios.Checks.check;
import static dev.talma.schedules.scenarios.Checks.checkOrder;
import static dev.talma.schedules.scenarios.Checks.log;
import static dev.talma.schedules.scenarios.Checks.settle;
import static dev.talma.schedules.scenarios.Choices.LONG;
import static dev.talma.schedules.scenarios.Choices.MILLISECOND;
import static dev.talma.schedules.scenarios.Choices.choose;
import static dev.talma.schedules.scenarios.Choices.jitter;
import static dev.talma.schedules.scenarios.Choices.maybe;
import static dev.talma.schedules.scenarios.Choices.maybeAwaitQuiet;
import static dev.talma.schedules.scenarios.Choices.moment;
import static dev.talma.schedules.scenarios.Ending.CRASH;
import static dev.talma.schedules.scenarios.Ending.KILL;
import static dev.talma.schedules.scenarios.Ending.NONE;
import static dev.talma.schedules.scenarios.Ending.QUIT;
import static dev.talma.schedules.scenarios.Ending.STOP;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Backoff;
import dev.talma.NameTakenException;
import dev.talma.Overflow;
import dev.talma.Restart;
import dev.talma.plumbing.HiddenOptions;
import dev.talma.schedules.Scenario;
import dev.talma.schedules.control.Schedule;
import dev.talma.schedules.scenarios.Actors.Body;
import dev.talma.schedules.scenarios.Msg.Get;
import dev.talma.schedules.scenarios.Msg.Num;
import dev.talma.schedules.scenarios.Msg.Step;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/// Clients race with the start, the passivation and the end of named actors.
public final class NameScenarios {
  private NameScenarios() {}

  /// Three clients use a name for the first time.
  @Scenario(
      promises = {"N-2", "N-5"},
      seeds = 600)
  public static void firstUseOfName() throws Exception {
    try (var race = new Race()) {
      var starts = new AtomicInteger();
      Queue<Num> seen = log();
      Queue<ActorRef<Msg>> refs = log();
      Actor<Msg> code = actor(_ -> starts.incrementAndGet(), recording(seen));
      var type = typeOf(code);
      boolean isNamed = maybe("named");
      for (int sender : List.of(0, 1, 2)) {
        race.forkAnywhere(() -> {
          try {
            var ref = isNamed ? race.system.actor(type, "a") : race.system.spawn("a", code);
            refs.add(ref);
            ref.send(new Num(sender, 0));
          } catch (NameTakenException e) {
            check(!isNamed, "system.actor has thrown", e);
          }
        });
      }
      race.join();
      await(() -> seen.size() == refs.size());
      check(starts.get() == 1 && Set.copyOf(refs).size() == 1, "not one actor", starts, refs);
    }
  }

  /// Sends and asks meet the passivation or the end of a named actor.
  @Scenario(
      promises = {"N-5", "N-7", "N-10"},
      seeds = 1_800)
  public static void sendDuringEndOfName() throws Exception {
    try (var race = new Race()) {
      Queue<Num> seen = log();
      Queue<Num> dead = race.recordDeadLetters();
      Ending ending = choose(NONE, NONE, NONE, STOP, QUIT, CRASH, KILL);
      boolean isOrderly = ending.isOrderly();
      boolean hasChild = ending != NONE && maybe("child");
      Duration idle = ending == NONE ? moment() : choose(MILLISECOND, LONG);
      var running = new AtomicInteger();
      Actor<Msg> child = echo();
      Step init =
          ctx -> {
            check(running.incrementAndGet() == 1 || !isOrderly, "two actors have one name");
            if (hasChild) {
              ctx.spawn(child);
            }
          };
      var type =
          typeOf(maybeBounded(actor(init, recording(seen), running::decrementAndGet), 1))
              .withIdleTimeout(idle);
      var ref = race.system.actor(type, "a");
      maybeAwaitQuiet();
      for (int sender : List.of(0, 1)) {
        race.forkAnywhere(() -> {
          for (int n = 0; n < 3; n++) {
            pauseAround(idle);
            (Schedule.pick(2) == 0 ? ref : race.system.actor(type, "a")).send(new Num(sender, n));
          }
          Object outcome = outcomeOf(ref, sender, LONG);
          check(outcome.equals(sender) || !isOrderly, "an ask has failed", outcome);
        });
      }
      race.fork(() -> {
        for (int i = 0; i < 2; i++) {
          jitter();
          ending.applyTo(ref);
        }
      });
      race.join();
      await(() -> seen.size() + dead.size() >= 6);
      checkOrder(seen, isOrderly);
      check(!isOrderly || dead.isEmpty(), "an orderly end has lost a message", dead);
    }
  }

  /// Sleeps for a moment, or so long that the next message meets the idle timeout.
  static void pauseAround(Duration idleTimeout) throws InterruptedException {
    if (idleTimeout.compareTo(MILLISECOND) < 0 && Schedule.pick(2) == 0) {
      Thread.sleep(idleTimeout);
    } else {
      jitter();
    }
  }

  /// A client that has seen the end of a named actor reaches the next actor with its next request.
  @Scenario(
      promises = {"N-4", "N-7"},
      seeds = 900)
  public static void askAfterEndOfName() throws Exception {
    try (var race = new Race()) {
      Ending ending = choose(CRASH, STOP, KILL);
      Body body =
          (message, ctx) -> {
            if (message.equals(new Get(-1))) {
              throw new PlannedCrash();
            }
            ECHO.handle(message, ctx);
          };
      var ref = race.system.actor(typeOf(actor(body)), "a");
      maybeAwaitQuiet();
      if (maybe("other sender")) {
        race.forkAnywhere(() -> {
          for (int n = 0; n < 3; n++) {
            jitter();
            ref.send(new Num(0, n));
          }
        });
      }
      race.forkAnywhere(() -> {
        if (ending == CRASH) {
          outcomeOf(ref, -1, LONG);
        } else {
          ending.applyTo(ref);
          awaitEnd(ref);
        }
        check(ref.ask(new Get(1)) == 1, "a wrong reply");
      });
      race.join();
    }
  }

  /// Clients wait for room in the mailbox of a named actor that ends after every few messages.
  @Scenario(
      promises = {"B-5", "B-6", "N-7"},
      seeds = 1_200)
  public static void waitForRoomOfEndingName() throws Exception {
    try (var race = new Race()) {
      Body shortLived =
          (message, ctx) -> {
            ECHO.handle(message, ctx);
            if (Schedule.pick(2) == 0) {
              ctx.stopNow();
            }
          };
      var ref = race.system.actor(typeOf(actor(shortLived).bounded(1, Overflow.BLOCK)), "a");
      race.fork(() -> {
        for (int n = 0; n < 4; n++) {
          ref.send(new Num(0, n));
        }
      });
      for (int id : List.of(0, 1)) {
        race.forkAnywhere(() -> {
          for (int n = 0; n < 2; n++) {
            check(ref.ask(new Get(id)) == id, "a wrong reply");
          }
        });
      }
      race.join();
    }
  }

  /// A named actor crashes at its first starts, while its idle timeout runs out and messages come.
  @Scenario(
      promises = {"N-13", "S-2", "S-6"},
      seeds = 900)
  public static void passivateDuringRestart() throws Exception {
    try (var race = new Race()) {
      Queue<Num> seen = log();
      Queue<Num> dead = race.recordDeadLetters();
      var crashesLeft = new AtomicInteger(choose(1, 2, 3));
      Step init =
          _ -> {
            if (crashesLeft.getAndDecrement() > 0) {
              throw new PlannedCrash();
            }
          };
      Duration idle = moment();
      var type = typeOf(actor(init, recording(seen)).supervised(RESTART)).withIdleTimeout(idle);
      var ref = race.system.actor(type, "a");
      race.forkAnywhere(() -> {
        for (int n = 0; n < 3; n++) {
          pauseAround(idle);
          ref.send(new Num(0, n));
        }
      });
      race.forkAnywhere(() -> {
        pauseAround(idle);
        outcomeOf(ref, 0, moment());
      });
      race.join();
      await(() -> seen.size() + dead.size() == 3);
      checkOrder(seen, false);
    }
  }

  /// Asks expire at a named actor that never starts, while its idle timeout runs out.
  @Scenario(
      promises = {"N-13", "D-6"},
      seeds = 150)
  public static void askNameThatCannotStart() throws Exception {
    try (var race = new Race()) {
      Schedule.allowIdleTime(Duration.ofSeconds(10));
      Step crash =
          _ -> {
            throw new PlannedCrash();
          };
      var backoff = Backoff.between(Duration.ofMillis(300), Duration.ofMillis(600));
      Actor<Msg> code =
          maybeBounded(actor(crash, ECHO), 2).supervised(Restart.always().backoff(backoff));
      var type = typeOf(code).withIdleTimeout(Duration.ofMillis(choose(1, 1_500)));
      for (int id : List.of(0, 1)) {
        race.forkAnywhere(() -> {
          jitter();
          outcomeOf(race.system.actor(type, "a"), id, moment());
        });
      }
      race.join();
      await(() -> race.system.runningNames(type, "", 1).isEmpty());
    }
  }

  /// An actor that must always run ends, while a client uses its name.
  @Scenario(promises = "N-12", seeds = 300)
  public static void endAlwaysRunningName() throws Exception {
    var running = new AtomicInteger();
    Ending ending = choose(STOP, KILL, CRASH);
    var type = typeOf(actor(_ -> running.incrementAndGet(), ECHO)).withAlwaysRunning("a");
    try (var race = new Race(settings -> settings.withTypes(type))) {
      Schedule.allowIdleTime(Duration.ofSeconds(12));
      race.forkAnywhere(() -> {
        jitter();
        outcomeOf(race.system.actor(type, "a"), 0, LONG);
      });
      await(() -> running.get() == 1);
      race.fork(() -> ending.applyTo(race.system.actor(type, "a")));
      race.forkAnywhere(() -> {
        jitter();
        race.system.runningNames(type, "", 1);
      });
      race.join();
      await(() -> running.get() >= 2);
      settle();
      check(running.get() == 2, "one end has caused two starts", running);
    }
  }

  /// A named actor moves after each message, as it would between nodes.
  @Scenario(
      promises = {"M-1", "M-2"},
      seeds = 300)
  public static void sendDuringMove() throws Exception {
    try (var race = new Race()) {
      // The state has one hexadecimal digit for each sender, which counts its messages.
      Actor.Step<Account, Integer> count =
          (state, message, ctx) -> {
            if (message instanceof Account.Add add) {
              ctx.reply(add, state);
              return state;
            }
            var next = (Account.Numbered) message;
            check(
                digit(state, next.sender()) == next.n(),
                "a move has lost, doubled or reordered a message",
                state,
                next);
            return state + (1 << (4 * next.sender()));
          };
      var type = HiddenOptions.get().withTrialMoves(Accounts.typeWith(count));
      for (int sender : List.of(0, 1)) {
        race.forkAnywhere(() -> {
          for (int n = 0; n < 3; n++) {
            race.system.actor(type, "a").send(new Account.Numbered(sender, n));
            jitter();
          }
          int state = race.system.actor(type, "a").ask(new Account.Add(0));
          check(digit(state, sender) == 3, "an ask has overtaken a message", state);
        });
      }
      race.join();
    }
  }

  private static int digit(int state, int position) {
    return (state >> (4 * position)) & 0xf;
  }
}
