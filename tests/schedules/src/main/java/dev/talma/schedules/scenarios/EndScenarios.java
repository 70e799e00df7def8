package dev.talma.schedules.scenarios;

import static dev.talma.schedules.scenarios.Actors.ECHO;
import static dev.talma.schedules.scenarios.Actors.IGNORE;
import static dev.talma.schedules.scenarios.Actors.NO_INIT;
import static dev.talma.schedules.scenarios.Actors.RESTART;
import static dev.talma.schedules.scenarios.Actors.actor;
import static dev.talma.schedules.scenarios.Actors.echo;
import static dev.talma.schedules.scenarios.Actors.maybeBounded;
import static dev.talma.schedules.scenarios.Actors.onNote;
import static dev.talma.schedules.scenarios.Actors.typeOf;
import static dev.talma.schedules.scenarios.AskScenarios.outcomeOf;
import static dev.talma.schedules.scenarios.Checks.await;
import static dev.talma.schedules.scenarios.Checks.awaitEnd;
import static dev.talma.schedules.scenarios.Checks.check;
import static dev.talma.schedules.scenarios.Checks.checkNoneAlive;
import static dev.talma.schedules.scenarios.Checks.log;
import static dev.talma.schedules.scenarios.Choices.LONG;
import static dev.talma.schedules.scenarios.Choices.choose;
import static dev.talma.schedules.scenarios.Choices.jitter;
import static dev.talma.schedules.scenarios.Choices.maybeAwaitQuiet;
import static dev.talma.schedules.scenarios.Choices.moment;
import static dev.talma.schedules.scenarios.Ending.CRASH;
import static dev.talma.schedules.scenarios.Ending.KILL;
import static dev.talma.schedules.scenarios.Ending.NONE;
import static dev.talma.schedules.scenarios.Ending.QUIT;
import static dev.talma.schedules.scenarios.Ending.STOP;
import static dev.talma.schedules.scenarios.NameScenarios.pauseAround;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorStoppingException;
import dev.talma.AskException;
import dev.talma.ExitReason;
import dev.talma.NameTakenException;
import dev.talma.NoProcessException;
import dev.talma.Restart;
import dev.talma.TargetStoppedException;
import dev.talma.observation.Problem;
import dev.talma.observation.SystemEvent;
import dev.talma.otp.ChildSpec;
import dev.talma.otp.Strategy;
import dev.talma.otp.Supervisor;
import dev.talma.schedules.Scenario;
import dev.talma.schedules.control.Schedule;
import dev.talma.schedules.scenarios.Actors.Body;
import dev.talma.schedules.scenarios.Msg.Do;
import dev.talma.schedules.scenarios.Msg.Get;
import dev.talma.schedules.scenarios.Msg.Note;
import dev.talma.schedules.scenarios.Msg.Step;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

/// The end of an actor races with its restarts, its successor, and those who observe it.
public final class EndScenarios {
  private EndScenarios() {}

  /// A killed loop catches everything, and calls its mailbox again.
  @Scenario(
      promises = {"K-3", "K-4", "F-4"},
      seeds = 30)
  public static void killLoopThatCatchesEverything() throws Exception {
    try (var race = new Race()) {
      Schedule.allowIdleTime(Duration.ofSeconds(5));
      Queue<Throwable> errors = log();
      var exceptions = new AtomicInteger();
      var started = new Semaphore(0);
      Actor<Msg> loop =
          (mailbox, ctx) -> {
            started.release();
            while (errors.size() < 2) {
              try {
                ctx.deferReply((Get) mailbox.take());
              } catch (ActorStoppingException _) {
                exceptions.incrementAndGet();
              } catch (Error e) {
                errors.add(e);
              }
            }
          };
      var target = race.system.spawn(loop);
      started.acquire();
      race.forkAnywhere(() -> check(outcomeOf(target, 0, LONG) instanceof AskException, "a reply"));
      race.forkEnd(target, KILL);
      race.join();
      await(() -> errors.size() == 2);
      awaitEnd(target);
      check(exceptions.get() >= 1_000 && exceptions.get() <= 1_002, "a wrong limit", exceptions);
      check(target.exitReason().orElseThrow() instanceof ExitReason.Killed, "the kill is lost");
    }
  }

  /// Two clients crash an actor until it reaches its limit of restarts.
  @Scenario(
      promises = {"S-3", "S-5", "F-4", "F-5"},
      seeds = 600)
  public static void crashUpToTheLimit() throws Exception {
    try (var race = new Race()) {
      var runs = new AtomicInteger();
      Queue<Integer> handled = log();
      Body crash =
          (message, _) -> {
            handled.add(((Get) message).id());
            throw new PlannedCrash();
          };
      Actor<Msg> code = actor(_ -> runs.incrementAndGet(), crash).supervised(Restart.upTo(2));
      var target = race.system.spawn(maybeBounded(code, 1));
      for (int first : List.of(0, 2)) {
        race.forkAnywhere(() -> {
          for (int id = first; id < first + 2; id++) {
            Object outcome = outcomeOf(target, id, LONG);
            check(
                outcome instanceof TargetStoppedException || outcome instanceof NoProcessException,
                "a wrong outcome",
                outcome);
          }
        });
      }
      race.join();
      awaitEnd(target);
      check(runs.get() == 3, "not two restarts", runs);
      check(handled.size() == 3 && Set.copyOf(handled).size() == 3, "not three crashes", handled);
      check(target.exitReason().orElseThrow() instanceof ExitReason.Crashed, "a wrong reason");
    }
  }

  /// Stops, a crash and a kill race for the exit reason, while clients begin to wait for it.
  @Scenario(
      promises = {"L-1", "L-6", "L-10", "E-5"},
      seeds = 1_200)
  public static void raceForExitReason() throws Exception {
    try (var race = new Race()) {
      Queue<ExitReason> reasons = log();
      race.system.onEvent(SystemEvent.Stopped.class, event -> reasons.add(event.reason()));
      var target = race.system.spawn("target", echo().supervised(RESTART));
      ExitReason first = ExitReason.normal();
      Ending rival = choose(NONE, CRASH, KILL);
      maybeAwaitQuiet();
      race.forkEnd(target, rival);
      for (int i = 0; i < 2; i++) {
        race.fork(() -> {
          jitter();
          reasons.add(target.onExit().join());
          check(!target.isAlive() && race.system.find("/target").isEmpty(), "onExit is early");
        });
      }
      jitter();
      target.stop(first);
      race.fork(target::stop);
      race.join();
      await(() -> reasons.size() >= 3);
      ExitReason reason = target.exitReason().orElseThrow();
      check(List.copyOf(reasons).equals(List.of(reason, reason, reason)), "two reasons", reasons);
      check(
          reason.equals(first) || (rival == KILL && reason instanceof ExitReason.Killed),
          "the first stop does not count",
          reason);
    }
  }

  /// A parent stops its children in reverse order, while one of them ends by itself.
  @Scenario(
      promises = {"E-1", "E-2", "L-5"},
      seeds = 900)
  public static void stopChildrenWhileOneEnds() throws Exception {
    try (var race = new Race()) {
      List<ActorRef<Msg>> children = new CopyOnWriteArrayList<>();
      Queue<Integer> cleanUps = log();
      int rogue = choose(0, 1, 2);
      Step init =
          ctx -> {
            for (int i : List.of(0, 1, 2)) {
              Runnable cleanUp =
                  () -> {
                    if (i != rogue) {
                      checkNoneAlive(children.subList(i + 1, 3), "a later child is alive");
                      cleanUps.add(i);
                    }
                  };
              children.add(ctx.spawn(actor(NO_INIT, ECHO, cleanUp)));
            }
          };
      var parent =
          race.system.spawn(
              actor(init, ECHO, () -> checkNoneAlive(children, "the clean-up is early")));
      parent.ask(new Get(0));
      children.forEach(child -> child.ask(new Get(0)));
      race.forkEnd(children.get(rogue), Ending.any());
      race.forkEnd(parent, choose(STOP, QUIT));
      race.join();
      awaitEnd(parent);
      check(cleanUps.size() == 2, "not one clean-up for each child", cleanUps);
    }
  }

  /// Two clients spawn an actor with a name whose holder ends. Exactly one gets the name.
  @Scenario(promises = "L-6", seeds = 600)
  public static void spawnWithNameOfEndingActor() throws Exception {
    try (var race = new Race()) {
      Queue<ActorRef<?>> winners = log();
      Actor<Msg> code = echo();
      var holder = race.system.spawn("a", code);
      race.forkEnd(holder, Ending.any());
      for (boolean waits : List.of(true, false)) {
        race.forkAnywhere(() -> {
          jitter();
          if (waits) {
            awaitEnd(holder);
          }
          try {
            winners.add(race.system.spawn("a", code));
          } catch (NameTakenException _) {
            // The final check shows that one client has won.
          }
        });
      }
      race.join();
      check(winners.size() == 1, "not one successor", winners);
      check(race.system.find("/a").equals(Optional.of(winners.element())), "the name is lost");
    }
  }

  /// The idle timeout of a named actor runs out, just when a child ends that the actor monitors.
  @Scenario(
      promises = {"W-8", "N-7"},
      seeds = 600)
  public static void passivateWhileChildEnds() throws Exception {
    try (var race = new Race()) {
      Queue<Object> notices = log();
      Duration idle = moment();
      Actor<Msg> child =
          actor(
              ctx -> {
                pauseAround(idle);
                ctx.self().stop();
              },
              IGNORE);
      var ref = race.system.actor(typeOf(actor(onNote(notices::add))).withIdleTimeout(idle), "a");
      ref.send(new Do(ctx -> ctx.spawnMonitored(child, Note::new)));
      await(() -> !notices.isEmpty() && !ref.isAlive());
      check(notices.size() == 1, "not one notice", notices);
    }
  }

  /// A supervisor reaches its limit, while a client may begin to await it.
  @Scenario(
      promises = {"SU-9", "SU-22"},
      seeds = 600)
  public static void awaitSupervisorThatGivesUp() throws Exception {
    try (var race = new Race()) {
      var child = new CompletableFuture<ActorRef<Msg>>();
      var spec =
          Supervisor.spec(Strategy.ONE_FOR_ONE)
              .withIntensity(0, LONG)
              .withChild(ChildSpec.actor("a", actor(ctx -> child.complete(ctx.self()), IGNORE)));
      var supervisor = Supervisor.start(race.system, "top", spec);
      boolean isAwaited = choose(true, true, false);
      race.forkEnd(child.join(), CRASH);
      if (isAwaited) {
        jitter();
        awaitEnd(supervisor);
      }
      race.join();
      await(() -> !supervisor.isAlive());
      List<Problem> problems = race.system.problems().now();
      check(
          problems.stream().anyMatch(it -> it.kind() == Problem.Kind.SUPERVISOR_GAVE_UP)
              != isAwaited,
          "a wrong report",
          problems);
    }
  }
}
