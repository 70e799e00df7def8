package dev.talma.schedules.scenarios;

import static dev.talma.schedules.scenarios.Actors.IGNORE;
import static dev.talma.schedules.scenarios.Actors.RESTART;
import static dev.talma.schedules.scenarios.Actors.actor;
import static dev.talma.schedules.scenarios.Actors.checkedHandler;
import static dev.talma.schedules.scenarios.Actors.echo;
import static dev.talma.schedules.scenarios.Actors.onNote;
import static dev.talma.schedules.scenarios.AskScenarios.outcomeOf;
import static dev.talma.schedules.scenarios.Checks.await;
import static dev.talma.schedules.scenarios.Checks.awaitEnd;
import static dev.talma.schedules.scenarios.Checks.check;
import static dev.talma.schedules.scenarios.Checks.checkNoneAlive;
import static dev.talma.schedules.scenarios.Checks.log;
import static dev.talma.schedules.scenarios.Checks.settle;
import static dev.talma.schedules.scenarios.Choices.LONG;
import static dev.talma.schedules.scenarios.Choices.MILLISECOND;
import static dev.talma.schedules.scenarios.Choices.choose;
import static dev.talma.schedules.scenarios.Choices.jitter;
import static dev.talma.schedules.scenarios.Choices.maybe;
import static dev.talma.schedules.scenarios.Choices.maybeAwaitQuiet;
import static dev.talma.schedules.scenarios.Choices.moment;
import static dev.talma.schedules.scenarios.Choices.momentOrLong;
import static dev.talma.schedules.scenarios.Ending.CRASH;
import static dev.talma.schedules.scenarios.Ending.KILL;
import static dev.talma.schedules.scenarios.Ending.NONE;
import static dev.talma.schedules.scenarios.Ending.STOP;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.AskException;
import dev.talma.AskTimeoutException;
import dev.talma.Backoff;
import dev.talma.TalmaException;
import dev.talma.otp.AlreadyRegisteredException;
import dev.talma.otp.ChildSpec;
import dev.talma.otp.NotRegisteredException;
import dev.talma.otp.Registry;
import dev.talma.otp.RegistryEvent;
import dev.talma.otp.Strategy;
import dev.talma.otp.Supervisor;
import dev.talma.otp.Task;
import dev.talma.otp.UniqueRegistry;
import dev.talma.routing.Router;
import dev.talma.routing.Routing;
import dev.talma.schedules.Scenario;
import dev.talma.schedules.scenarios.Msg.Note;
import dev.talma.schedules.scenarios.Msg.Step;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/// Races in registries, supervisors, tasks and routers.
public final class OtpScenarios {
  private OtpScenarios() {}

  /// Registrations of one key race with each other, and with the end of a member.
  @Scenario(
      promises = {"RG-1", "RG-2", "RG-9", "RG-12"},
      seeds = 600)
  public static void registerDuringEnd() throws Exception {
    try (var race = new Race()) {
      UniqueRegistry<String, Msg> names = Registry.unique(race.system, "names");
      Queue<Object> events = log();
      names.listen(
          race.system.spawn(
              Actor.<RegistryEvent<String, Msg>>handler(() -> (event, _) -> events.add(event))));
      Queue<ActorRef<Msg>> winners = log();
      Ending ending = choose(NONE, STOP, KILL, CRASH);
      var first = race.system.spawn(echo());
      for (var member : List.of(first, race.system.spawn(echo()))) {
        race.forkAnywhere(() ->
            compete(() -> {
              names.register("key", member);
              winners.add(member);
            }));
      }
      if (maybe("start")) {
        Actor<Msg> code = echo();
        race.forkAnywhere(
            () -> compete(() -> winners.add(names.start("key", () -> race.system.spawn(code)))));
      }
      race.forkEnd(first, ending);
      if (ending != NONE) {
        awaitEnd(first);
        check(!names.lookup("key").equals(Optional.of(first)), "a lookup finds an ended member");
      }
      race.join();

      var living = winners.stream().filter(ActorRef::isAlive).toList();
      check(living.size() == 1 || (living.isEmpty() && ending != NONE), "not one winner", winners);
      check(names.lookup("key").equals(living.stream().findFirst()), "a wrong lookup", winners);
      settle();
      check(events.size() % 2 == living.size(), "an event is lost or doubled", events);
    }
  }

  private static void compete(Runnable registration) {
    try {
      registration.run();
    } catch (AlreadyRegisteredException | NotRegisteredException _) {
      // Another actor has the key, or this one has ended.
    }
  }

  /// The lock of a key meets timeouts, and the end of its holder.
  @Scenario(promises = "RG-17", seeds = 600)
  public static void lockDuringEndOfHolder() throws Exception {
    try (var race = new Race()) {
      UniqueRegistry<String, Msg> names = Registry.unique(race.system, "names");
      var holders = new AtomicInteger();
      Race.Job locked =
          () -> {
            try (var _ = names.lock("key", momentOrLong())) {
              check(holders.incrementAndGet() == 1, "a lock has two holders");
              try {
                jitter();
              } finally {
                holders.decrementAndGet();
              }
            } catch (AskTimeoutException _) {
              // The short timeout is over.
            }
          };
      race.forkAnywhere(locked);
      race.forkAnywhere(locked);
      Step init = maybe("unlocks") ? _ -> locked.run() : _ -> names.lock("key");
      race.forkEnd(race.system.spawn(actor(init, IGNORE)), Ending.any());
      race.join();
      names.lock("key").close();
    }
  }

  /// Children end together, while clients change the supervisor or end it.
  @Scenario(
      promises = {"SU-7", "SU-8", "SU-13", "SU-16", "SU-18"},
      seeds = 900)
  public static void superviseDuringChanges() throws Exception {
    try (var race = new Race()) {
      Queue<ActorRef<Msg>> all = log();
      List<ChildSpec<Msg>> children =
          Stream.of("a", "b", "c").map(id -> childSpec(id, all)).toList();
      var spec =
          Supervisor.spec(choose(Strategy.values()))
              .withIntensity(10, LONG)
              .withBackoff(Backoff.between(Duration.ZERO, MILLISECOND))
              .withChild(children.get(0))
              .withChild(children.get(1));
      var top = Supervisor.start(race.system, "top", spec);
      Ending ending = choose(NONE, NONE, STOP, KILL);
      boolean adds = maybe("startChild");
      boolean removes = ending == NONE && maybe("terminateChild");
      for (var child : children.subList(0, 2)) {
        race.forkEnd(Supervisor.child(race.system, top, child), choose(CRASH, KILL, STOP));
      }
      if (adds) {
        race.forkAnywhere(() -> {
          try {
            Supervisor.startChild(top, children.get(2));
          } catch (TalmaException e) {
            check(ending != NONE, "startChild has failed", e);
          }
        });
      }
      jitter();
      if (removes) {
        Supervisor.terminateChild(top, "b");
      } else if (ending == STOP) {
        top.stop();
      } else if (ending == KILL) {
        top.kill();
      }
      race.join();
      if (ending != NONE) {
        awaitEnd(top);
        checkNoneAlive(all, "a child outlives its supervisor");
        return;
      }
      settle();
      await(() -> living(all).size() >= 2 + (adds ? 1 : 0) - (removes ? 1 : 0));
      var listed = Supervisor.whichChildren(top).stream().flatMap(it -> it.ref().stream()).toList();
      check(Set.copyOf(listed).equals(living(all)), "the list of children is wrong", listed, all);
    }
  }

  private static Set<ActorRef<?>> living(Queue<ActorRef<Msg>> all) {
    return Set.copyOf(all.stream().filter(ActorRef::isAlive).toList());
  }

  private static ChildSpec<Msg> childSpec(String id, Queue<ActorRef<Msg>> all) {
    Step init =
        ctx -> {
          check(
              living(all).stream().noneMatch(it -> it.name().equals(id)),
              "two children have one id");
          all.add(ctx.self());
        };
    return maybe("plain actor")
        ? ChildSpec.actor(id, actor(init, IGNORE))
        : ChildSpec.handler(id, () -> checkedHandler(init, IGNORE, () -> {}));
  }

  /// The work of `ctx.async` ends, while its timeout runs out or it is killed.
  @Scenario(
      promises = {"J-1", "J-4"},
      seeds = 600)
  public static void asyncHasOneResult() throws Exception {
    try (var race = new Race()) {
      Queue<Object> results = log();
      Duration timeout = momentOrLong();
      boolean isKilled = maybe("killed");
      Step init =
          ctx -> {
            var worker = ctx.async(OtpScenarios::work, timeout, Note::new);
            if (isKilled) {
              jitter();
              worker.kill();
            }
          };
      race.system.spawn(actor(init, onNote(results::add)));
      await(() -> !results.isEmpty());
      settle();
      check(results.size() == 1, "the work has two results", results);
    }
  }

  private enum Use {
    CANCEL,
    FUTURE,
    YIELD,
    PARALLEL_MAP
  }

  /// A task ends, while its owner waits for it or cancels it.
  @Scenario(
      promises = {"TK-5", "TK-8", "TK-10"},
      seeds = 600)
  public static void awaitTask() throws Exception {
    try (var race = new Race()) {
      Use use = choose(Use.values());
      race.forkAnywhere(() -> {
        var task = Task.asyncNolink(race.system, OtpScenarios::work);
        jitter();
        switch (use) {
          case CANCEL -> {
            task.cancel();
            awaitEnd(task.ref());
          }
          case FUTURE -> check(task.asFuture().join() == 7, "a wrong result");
          case YIELD -> {
            if (task.yield(moment()).isEmpty()) {
              task.shutdown(LONG);
            }
          }
          case PARALLEL_MAP -> {
            var results = Task.parallelMap(race.system, List.of(1, 2, 3), 2, it -> it * work());
            check(results.equals(List.of(7, 14, 21)), "wrong results", results);
          }
        }
      });
      race.join();
    }
  }

  private static int work() throws InterruptedException {
    jitter();
    return 7;
  }

  /// Asks pass through a pool, while one of its workers or the pool ends.
  @Scenario(
      promises = {"A-1", "F-4"},
      seeds = 600)
  public static void askPoolDuringEnd() throws Exception {
    try (var race = new Race()) {
      List<Routing<Msg>> routings =
          List.of(Routing.roundRobin(), Routing.leastLoaded(), Routing.broadcast());
      Actor<Msg> worker = maybe("restarts") ? echo().supervised(RESTART) : echo();
      var pool = race.system.spawn(Router.pool(2, worker, routings.get(choose(0, 1, 2))));
      maybeAwaitQuiet();
      for (int id : List.of(0, 1)) {
        race.forkAnywhere(() -> {
          Object outcome = outcomeOf(pool, id, LONG);
          check(outcome.equals(id) || outcome instanceof AskException, "a wrong reply", outcome);
        });
      }
      race.forkEnd(pool, Ending.any());
      race.join();
    }
  }
}
