package dev.talma.schedules.scenarios;

import static dev.talma.schedules.scenarios.Actors.ECHO;
import static dev.talma.schedules.scenarios.Actors.IGNORE;
import static dev.talma.schedules.scenarios.Actors.NO_INIT;
import static dev.talma.schedules.scenarios.Actors.RESTART;
import static dev.talma.schedules.scenarios.Actors.actor;
import static dev.talma.schedules.scenarios.Actors.echo;
import static dev.talma.schedules.scenarios.Actors.handler;
import static dev.talma.schedules.scenarios.Actors.maybeBounded;
import static dev.talma.schedules.scenarios.Actors.onNote;
import static dev.talma.schedules.scenarios.Actors.recording;
import static dev.talma.schedules.scenarios.Actors.typeOf;
import static dev.talma.schedules.scenarios.AskScenarios.outcomeOf;
import static dev.talma.schedules.scenarios.Checks.await;
import static dev.talma.schedules.scenarios.Checks.awaitEnd;
import static dev.talma.schedules.scenarios.Checks.check;
import static dev.talma.schedules.scenarios.Checks.checkNoneAlive;
import static dev.talma.schedules.scenarios.Checks.checkOrder;
import static dev.talma.schedules.scenarios.Checks.log;
import static dev.talma.schedules.scenarios.Checks.settle;
import static dev.talma.schedules.scenarios.Choices.LONG;
import static dev.talma.schedules.scenarios.Choices.choose;
import static dev.talma.schedules.scenarios.Choices.jitter;
import static dev.talma.schedules.scenarios.Choices.maybe;
import static dev.talma.schedules.scenarios.Choices.maybeAwaitQuiet;
import static dev.talma.schedules.scenarios.Choices.moment;
import static dev.talma.schedules.scenarios.Ending.KILL;
import static dev.talma.schedules.scenarios.Ending.NONE;
import static dev.talma.schedules.scenarios.Ending.STOP;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorScope;
import dev.talma.ActorSystem;
import dev.talma.AskException;
import dev.talma.Cancellable;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.Supervision;
import dev.talma.SystemClosedException;
import dev.talma.UnfinishedWorkException;
import dev.talma.schedules.Scenario;
import dev.talma.schedules.control.Schedule;
import dev.talma.schedules.scenarios.Msg.Crash;
import dev.talma.schedules.scenarios.Msg.Do;
import dev.talma.schedules.scenarios.Msg.Get;
import dev.talma.schedules.scenarios.Msg.Note;
import dev.talma.schedules.scenarios.Msg.Num;
import dev.talma.schedules.scenarios.Msg.Step;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/// Starts, restarts and ends race with each other.
public final class LifeCycleScenarios {
  private LifeCycleScenarios() {}

  /// Messages, and perhaps a stop or a kill, arrive during restarts.
  @Scenario(
      promises = {"S-2", "S-4", "M-9", "L-5"},
      seeds = 1_200)
  public static void sendDuringRestart() throws Exception {
    try (var race = new Race()) {
      Queue<Num> seen = log();
      Queue<ActorRef<?>> children = log();
      boolean hasChild = maybe("child");
      Ending ending = choose(NONE, NONE, STOP, KILL);
      Actor<Msg> child = echo();
      Step init =
          ctx -> {
            checkNoneAlive(children, "a child has survived the restart");
            if (hasChild) {
              children.add(ctx.spawn("child", child));
            }
          };
      var target =
          race.system.spawn(maybeBounded(actor(init, recording(seen)).supervised(RESTART), 2));
      maybeAwaitQuiet();
      for (int sender : List.of(0, 1)) {
        race.forkAnywhere(() -> {
          for (int n = 0; n < 3; n++) {
            target.send(new Num(sender, n));
            if (n == sender) {
              target.send(new Crash());
            }
            jitter();
          }
        });
      }
      race.forkEnd(target, ending);
      race.join();
      await(() -> ending == NONE ? seen.size() >= 6 : !target.isAlive());

      long counted = seen.size() + race.deadLetterCount();
      checkOrder(seen, true);
      check(
          counted == 8 || (ending.kills() && counted == 9),
          "a message is lost or doubled",
          seen,
          race.system.counters());
      if (ending != NONE) {
        checkNoneAlive(children, "a child has survived its parent");
      }
    }
  }

  /// A handler resumes after its own crashes and those of a child, while it may be ended.
  @Scenario(
      promises = {"S-12", "S-13", "S-15"},
      seeds = 900)
  public static void resumeDuringEnd() throws Exception {
    try (var race = new Race()) {
      Queue<Num> seen = log();
      Ending ending = choose(NONE, STOP, KILL);
      Actor<Msg> child = echo().supervised(Supervision.escalate());
      var target = race.system.spawn(handler(recording(seen)).supervised(Supervision.resume()));
      race.fork(() -> target.send(new Do(ctx -> ctx.spawn(child).send(new Crash()))));
      race.fork(() -> target.send(new Crash()));
      race.forkSenders(target);
      race.forkEnd(target, ending);
      race.join();
      await(() -> ending == NONE ? seen.size() == 6 : !target.isAlive());
      checkOrder(seen, true);
    }
  }

  /// A loop catches each exception and resumes, while it is stopped or killed.
  @Scenario(
      promises = {"S-17", "K-3", "K-4"},
      seeds = 600)
  public static void catchInLoopDuringEnd() throws Exception {
    try (var race = new Race()) {
      Ending ending = choose(STOP, KILL, Ending.STOP_AND_KILL);
      Actor<Msg> loop =
          (mailbox, ctx) -> {
            for (Msg _ : mailbox) {
              try {
                jitter();
                throw new PlannedCrash();
              } catch (InterruptedException | PlannedCrash e) {
                ctx.resume(e);
              }
            }
          };
      var target = race.system.spawn(loop);
      race.forkSenders(target);
      race.forkAnywhere(() -> check(outcomeOf(target, 0, LONG) instanceof AskException, "a reply"));
      race.forkEnd(target, ending);
      race.join();
      awaitEnd(target);
      ExitReason reason = target.exitReason().orElseThrow();
      check(ending != KILL || reason instanceof ExitReason.Killed, "the kill is lost", reason);
      check(!(reason instanceof ExitReason.Crashed), "the loop has crashed", reason);
    }
  }

  private enum Start {
    PLAIN,
    LINKED,
    MONITORED,
    ASYNC,
    ESCALATING
  }

  /// An actor starts children, and others start actors in its scope, while the actor ends.
  @Scenario(
      promises = {"L-5", "K-2", "O-6"},
      seeds = 1_500)
  public static void spawnDuringEnd() throws Exception {
    try (var race = new Race()) {
      Queue<ActorRef<?>> all = log();
      Actor<Msg> child = withOwnChild(all);
      var parent = race.system.spawn(maybe("together") ? echo().stopsChildrenTogether() : echo());
      if (maybe("in a scope")) {
        var scope = new CompletableFuture<ActorScope>();
        parent.send(new Do(ctx -> scope.complete(ctx.scope())));
        scope.join();
        race.fork(() -> spawnUnlessClosed(scope.join(), child, all));
      }
      for (Start start : List.of(choose(Start.values()), Start.PLAIN)) {
        race.fork(() -> parent.send(new Do(ctx -> all.add(start(start, child, ctx)))));
      }
      race.forkEnd(parent, Ending.any());
      awaitEnd(parent);
      checkNoneAlive(all, "a child outlives its owner");
      race.join();
      checkNoneAlive(all, "a child has started below an ended owner");
    }
  }

  private static ActorRef<?> start(Start start, Actor<Msg> child, Context<Msg> ctx) {
    return switch (start) {
      case PLAIN -> ctx.spawn(child);
      case LINKED -> ctx.spawnLinked(child);
      case MONITORED -> ctx.spawnMonitored(child, Note::new);
      case ASYNC ->
          ctx.async(
              () -> {
                Thread.sleep(LONG);
                return 1;
              },
              Note::new);
      case ESCALATING -> {
        var crashing = ctx.spawn(child.supervised(Supervision.escalate()));
        crashing.send(new Crash());
        yield crashing;
      }
    };
  }

  /// Clients start actors in a scope, while the scope closes.
  @Scenario(
      promises = {"O-1", "O-3"},
      seeds = 600)
  public static void spawnDuringCloseOfScope() throws Exception {
    try (var race = new Race()) {
      Queue<ActorRef<?>> all = log();
      Actor<Msg> child = withOwnChild(all);
      ActorScope scope = race.system.scope();
      for (int i = 0; i < 2; i++) {
        race.forkAnywhere(() -> spawnUnlessClosed(scope, child, all));
      }
      jitter();
      scope.close();
      checkNoneAlive(all, "an actor outlives its scope");
      race.join();
      checkNoneAlive(all, "an actor has started in a closed scope");
    }
  }

  private static Actor<Msg> withOwnChild(Queue<ActorRef<?>> all) {
    Actor<Msg> leaf = echo();
    return actor(ctx -> all.add(ctx.spawn(leaf)), IGNORE);
  }

  private static void spawnUnlessClosed(ActorScope scope, Actor<Msg> code, Queue<ActorRef<?>> all) {
    try {
      all.add(scope.spawn(code));
    } catch (SystemClosedException _) {
      // The scope has won the race.
    }
  }

  private enum Cause {
    STOP,
    CRASH,
    ESCALATION,
    SHUTDOWN
  }

  /// The stop timeouts of children run out, just when the children end by themselves.
  @Scenario(
      promises = {"E-2", "E-3", "S-4", "S-9", "CL-3"},
      seeds = 1_200)
  public static void endAtStopTimeout() throws Exception {
    try (var race =
        new Race(it -> maybe("short shutdown") ? it.withShutdownTimeout(moment()) : it)) {
      Queue<ActorRef<?>> children = log();
      var runs = new AtomicInteger();
      Cause cause = choose(Cause.values());
      Actor<Msg> child =
          actor(NO_INIT, (_, _) -> jitter(), () -> LockSupport.parkNanos(moment().toNanos()))
              .stopTimeout(moment())
              .supervised(Supervision.escalate());
      Step init =
          ctx -> {
            checkNoneAlive(children, "a child has survived the restart");
            if (runs.incrementAndGet() == 1) {
              for (int i = 0; i < 2; i++) {
                var spawned = ctx.spawn(child);
                children.add(spawned);
                spawned.send(cause == Cause.ESCALATION ? new Crash() : new Note(0));
              }
            }
          };
      Actor<Msg> code = actor(init, IGNORE).supervised(RESTART);
      var parent = race.system.spawn(maybe("together") ? code.stopsChildrenTogether() : code);
      jitter();
      switch (cause) {
        case STOP -> {
          parent.stop();
          awaitEnd(parent);
        }
        case CRASH -> {
          parent.send(new Crash());
          await(() -> runs.get() >= 2);
        }
        case ESCALATION -> await(() -> runs.get() >= 2);
        case SHUTDOWN -> closeAllowingLoss(race.system);
      }
      checkNoneAlive(children, "a child outlives its owner");
      settle();
      check(runs.get() <= 2, "one run has caused two restarts", runs);
      closeAllowingLoss(race.system);
    }
  }

  /// A timeout of a moment may end a child in its message.
  private static void closeAllowingLoss(ActorSystem system) {
    try {
      system.close();
    } catch (UnfinishedWorkException _) {
      check(system.isTerminated(), "CL-8: close() has thrown before the end of the system");
    }
  }

  /// A killed actor ignores its interrupts, and returns just when the runtime gives it up.
  @Scenario(
      promises = {"K-5", "W-10", "M-9"},
      seeds = 600)
  public static void returnWhenGivenUp() throws Exception {
    try (var race = new Race()) {
      Schedule.allowIdleTime(Duration.ofSeconds(10));
      Queue<Object> notices = log();
      Queue<Num> seen = log();
      var gate = new Semaphore(0);
      var target = race.namedOrSpawned(actor(recording(seen)));
      race.system.spawn(actor(ctx -> ctx.monitor(target, Note::new), onNote(notices::add)));
      target.send(new Do(_ -> gate.acquireUninterruptibly()));
      await(gate::hasQueuedThreads);
      settle();
      target.send(new Num(0, 0));
      var ask = target.askAsync(new Get(0), Duration.ofSeconds(30));
      target.kill();
      if (maybe("at the last interrupt")) {
        Thread.sleep(Duration.ofMillis(1_550).plusNanos(Schedule.pick(200_000)));
      } else {
        await(target::isEnding);
      }
      race.fork(() -> {
        jitter();
        gate.release();
      });
      race.fork(() -> {
        for (int n = 1; n < 3; n++) {
          jitter();
          target.send(new Num(0, n));
        }
      });
      race.join();
      await(() -> !notices.isEmpty() && ask.isDone());
      settle();

      long counted = seen.size() + race.deadLetterCount();
      checkOrder(seen, false);
      check(notices.size() == 1, "not one notice", notices);
      check(counted == 4 || counted == 5, "a message is lost or doubled", race.system.counters());
    }
  }

  /// A client reads the state of the system, as the observer does, while actors start and end.
  @Scenario(
      promises = {"L-1", "L-10", "L-11", "N-16"},
      seeds = 900)
  public static void inspectDuringEnd() throws Exception {
    try (var race = new Race()) {
      Actor<Msg> child = echo();
      Step init =
          ctx -> {
            ctx.spawnMonitored(child, Note::new);
            ctx.schedule(new Note(0), moment());
          };
      var type = typeOf(maybeBounded(actor(init, ECHO).supervised(RESTART), 2));
      var named = race.system.actor(type, "a");
      var spawned = race.system.spawn(actor(init, ECHO));
      race.forkAnywhere(() -> outcomeOf(named, 0, LONG));
      race.forkEnd(named, Ending.any());
      race.forkEnd(spawned, Ending.any());
      race.forkAnywhere(() -> {
        Cancellable history = race.system.recordHistory();
        for (int i = 0; i < 2; i++) {
          jitter();
          var _ = race.system.snapshot();
          check(race.system.runningNames(type, "", 10).size() <= 1, "a name runs twice");
          check(spawned.isAlive() || spawned.exitReason().isPresent(), "the exit reason is late");
          check(spawned.isAlive() || spawned.isEnding(), "isEnding() is late");
        }
        history.cancel();
      });
      race.join();
    }
  }
}
