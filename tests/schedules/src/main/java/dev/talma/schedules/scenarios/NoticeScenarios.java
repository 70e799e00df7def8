package dev.talma.schedules.scenarios;

import static dev.talma.schedules.scenarios.Actors.ECHO;
import static dev.talma.schedules.scenarios.Actors.RESTART;
import static dev.talma.schedules.scenarios.Actors.actor;
import static dev.talma.schedules.scenarios.Actors.echo;
import static dev.talma.schedules.scenarios.Actors.onNote;
import static dev.talma.schedules.scenarios.Checks.await;
import static dev.talma.schedules.scenarios.Checks.awaitEnd;
import static dev.talma.schedules.scenarios.Checks.check;
import static dev.talma.schedules.scenarios.Checks.log;
import static dev.talma.schedules.scenarios.Checks.settle;
import static dev.talma.schedules.scenarios.Choices.choose;
import static dev.talma.schedules.scenarios.Choices.jitter;
import static dev.talma.schedules.scenarios.Choices.maybe;
import static dev.talma.schedules.scenarios.Choices.maybeAwaitQuiet;
import static dev.talma.schedules.scenarios.Choices.moment;
import static dev.talma.schedules.scenarios.Ending.NONE;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Cancellable;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.observation.SystemEvent;
import dev.talma.schedules.Scenario;
import dev.talma.schedules.control.Schedule;
import dev.talma.schedules.scenarios.Actors.Body;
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
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Monitors, links, timers and events race with their cancellation, and with the end of an actor.
public final class NoticeScenarios {
  private NoticeScenarios() {}

  private enum Bond {
    MONITOR,
    CANCELLED_MONITOR,
    LINK,
    TRAPPED_LINK,
    REMOVED_LINK,
    MUTUAL_LINK,
    ON_EXIT
  }

  /// Actors begin and cease to watch a target, while the target ends.
  @Scenario(
      promises = {"W-2", "W-3", "W-4", "W-10", "W-11", "W-12", "N-4", "L-1", "L-6"},
      seeds = 4_000)
  public static void watchDuringEnd() throws Exception {
    try (var race = new Race()) {
      Ending ending = Ending.any();
      var target = race.system.spawn("target", echo());
      maybeAwaitQuiet();
      List<Runnable> finalChecks =
          Stream.generate(() -> startWatcher(race.system, target)).limit(choose(2, 3)).toList();
      race.forkAnywhere(() -> {
        jitter();
        ending.applyTo(target);
      });
      race.fork(() -> {
        awaitEnd(target);
        check(!target.isAlive(), "an ended actor is alive");
      });
      race.join();
      settle();
      finalChecks.forEach(Runnable::run);
      race.system.spawn("target", echo());
    }
  }

  /// {@return the check of the watcher, for the time after the end of the target}
  private static Runnable startWatcher(ActorSystem system, ActorRef<Msg> target) {
    Bond bond = maybe("monitor") ? Bond.MONITOR : choose(Bond.values());
    Queue<Object> notices = log();
    var isCancelled = new AtomicBoolean();
    Consumer<Object> onNotice =
        reason -> {
          notices.add(reason);
          check(!isCancelled.get(), "a notice has come after its cancellation", bond);
          check(
              reason instanceof ExitReason.NoProcess
                  || target.exitReason().filter(reason::equals).isPresent(),
              "a notice has another reason",
              reason);
          check(system.find("/target").isEmpty(), "a notice has come before the name is free");
        };
    Step init =
        ctx -> {
          if (bond != Bond.LINK) {
            ctx.trapExits(exit -> new Note(exit.reason()));
          }
          bind(bond, target, ctx, onNotice);
          isCancelled.set(bond == Bond.CANCELLED_MONITOR || bond == Bond.REMOVED_LINK);
        };
    var watcher = system.spawn(actor(init, onNote(onNotice)));
    return () -> {
      switch (bond) {
        case LINK -> check(!watcher.isAlive(), "a link has not ended its actor");
        case MUTUAL_LINK -> check(notices.size() == 1 || notices.size() == 2, "no exit", notices);
        default -> check(isCancelled.get() || notices.size() == 1, "not one notice", bond, notices);
      }
    };
  }

  private static void bind(
      Bond bond, ActorRef<Msg> target, Context<Msg> ctx, Consumer<Object> onExit)
      throws InterruptedException {
    switch (bond) {
      case MONITOR -> ctx.monitor(target, down -> new Note(down.reason()));
      case CANCELLED_MONITOR -> {
        Cancellable monitor = ctx.monitor(target, down -> new Note(down.reason()));
        jitter();
        monitor.cancel();
      }
      case LINK, TRAPPED_LINK -> ctx.link(target);
      case REMOVED_LINK -> {
        ctx.link(target);
        jitter();
        ctx.unlink(target);
      }
      case MUTUAL_LINK -> {
        var self = ctx.self();
        target.send(new Do(ofTarget -> ofTarget.link(self)));
        ctx.link(target);
      }
      case ON_EXIT -> {
        var _ = target.onExit().thenAccept(onExit);
      }
    }
  }

  private enum Kind {
    ONCE,
    EVERY,
    KEYED,
    FIXED_RATE,
    FIXED_DELAY;

    boolean hasKey() {
      return this != ONCE && this != EVERY;
    }

    int maxTicks() {
      return this == ONCE || this == KEYED ? 1 : 5;
    }
  }

  private enum Change {
    NONE,
    CANCEL,
    CANCEL_FROM_THREAD,
    REPLACE,
    RESTART,
    STOP,
    KILL
  }

  /// A timer fires, while it is cancelled or replaced, or its actor restarts or ends.
  @Scenario(
      promises = {"T-4", "T-5", "T-7", "M-10"},
      seeds = 1_200)
  public static void tickDuringCancel() throws Exception {
    try (var race = new Race()) {
      Kind kind = choose(Kind.values());
      Change change = choose(Change.values());
      Duration delay = Duration.ofNanos(choose(2_000, 50_000, 1_000_000));
      var timer = new CompletableFuture<Cancellable>();
      var isOver = new AtomicBoolean();
      var ticks = new AtomicInteger();
      var lateTicks = new AtomicInteger();
      var replacements = new AtomicInteger();
      Step init =
          ctx -> {
            if (timer.isDone()) {
              isOver.set(true);
            } else {
              timer.complete(startTimer(kind, delay, ctx));
            }
          };
      Body body =
          (message, _) -> {
            if (message instanceof Note) {
              replacements.incrementAndGet();
              return;
            }
            lateTicks.addAndGet(isOver.get() ? 1 : 0);
            if (ticks.incrementAndGet() == 5) {
              timer.join().cancel();
            }
          };
      var target = race.system.spawn(actor(init, body).supervised(RESTART));
      Cancellable handle = timer.join();
      Step cancel =
          _ -> {
            handle.cancel();
            isOver.set(true);
          };
      Thread.sleep(delay.multipliedBy(Schedule.pick(3)));
      switch (change) {
        case NONE -> await(() -> ticks.get() >= kind.maxTicks());
        case CANCEL -> target.send(new Do(cancel));
        case CANCEL_FROM_THREAD -> {
          if (!kind.hasKey()) {
            handle.cancel();
            isOver.set(true);
          }
        }
        case REPLACE -> {
          target.send(
              new Do(ctx -> {
                ctx.timers().start("key", new Note(0), delay);
                isOver.set(kind.hasKey());
              }));
          await(() -> replacements.get() > 0);
        }
        case RESTART -> target.send(new Crash());
        case STOP -> target.stop();
        case KILL -> target.kill();
      }
      settle();
      // Another thread may cancel while the actor already handles a tick.
      check(lateTicks.get() <= (change == Change.CANCEL_FROM_THREAD ? 1 : 0), "a tick is late");
      check(ticks.get() <= kind.maxTicks() && replacements.get() <= 1, "too many ticks", ticks);
      check(
          race.deadLetterCount() <= (change == Change.RESTART ? 1 : 0), "a tick is a dead letter");
    }
  }

  private static Cancellable startTimer(Kind kind, Duration delay, Context<Msg> ctx) {
    var tick = new Num(0, 0);
    switch (kind) {
      case ONCE -> {
        return ctx.schedule(tick, delay);
      }
      case EVERY -> {
        return ctx.scheduleEvery(tick, delay);
      }
      case KEYED -> ctx.timers().start("key", tick, delay);
      case FIXED_RATE -> ctx.timers().startAtFixedRate("key", tick, delay);
      case FIXED_DELAY -> ctx.timers().startWithFixedDelay("key", tick, delay);
    }
    return () -> ctx.timers().cancel("key");
  }

  /// A timer sends a request whose reply goes to another actor, while the timer's actor may end.
  @Scenario(
      promises = {"T-3", "SR-1"},
      seeds = 600)
  public static void scheduledRequestDuringEnd() throws Exception {
    try (var race = new Race()) {
      Queue<Integer> replies = log();
      Ending ending = maybe("ends") ? Ending.any() : NONE;
      var receiver =
          race.system.spawn(Actor.<Integer>handler(() -> (reply, _) -> replies.add(reply)));
      var target =
          race.system.spawn(actor(ctx -> ctx.schedule(new Get(7), moment(), receiver), ECHO));
      race.forkEnd(target, ending);
      race.join();
      settle();
      check(replies.size() == 1 || (replies.isEmpty() && ending != NONE), "not one reply", replies);
    }
  }

  /// Actors end, while subscribers of their events come and go. One subscriber stays.
  @Scenario(promises = "L-1", seeds = 600)
  public static void subscribeDuringEvents() throws Exception {
    try (var race = new Race()) {
      Queue<Object> events = log();
      List<ActorRef<Msg>> targets = List.of(race.system.spawn(echo()), race.system.spawn(echo()));
      var passing = race.system.spawn(Actor.<SystemEvent>handler(() -> (_, _) -> {}));
      race.forkAnywhere(() -> {
        Cancellable subscription = race.system.subscribe(SystemEvent.class, passing);
        jitter();
        subscription.cancel();
      });
      race.system.onEvent(
          SystemEvent.Stopped.class,
          event -> {
            if (targets.contains(event.ref())) {
              events.add(event);
            }
          });
      targets.forEach(target -> race.forkEnd(target, Ending.any()));
      race.join();
      await(() -> events.size() >= 2);
      settle();
      check(events.size() == 2, "an end has two events", events);
    }
  }
}
