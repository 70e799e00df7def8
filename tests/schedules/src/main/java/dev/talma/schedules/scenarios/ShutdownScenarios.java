package dev.talma.schedules.scenarios;

import static dev.talma.schedules.scenarios.Actors.ECHO;
import static dev.talma.schedules.scenarios.Actors.IGNORE;
import static dev.talma.schedules.scenarios.Actors.NO_INIT;
import static dev.talma.schedules.scenarios.Actors.RESTART;
import static dev.talma.schedules.scenarios.Actors.actor;
import static dev.talma.schedules.scenarios.Actors.echo;
import static dev.talma.schedules.scenarios.Actors.recording;
import static dev.talma.schedules.scenarios.Actors.typeOf;
import static dev.talma.schedules.scenarios.Checks.await;
import static dev.talma.schedules.scenarios.Checks.check;
import static dev.talma.schedules.scenarios.Checks.checkNoneAlive;
import static dev.talma.schedules.scenarios.Checks.checkOrder;
import static dev.talma.schedules.scenarios.Checks.log;
import static dev.talma.schedules.scenarios.Choices.LONG;
import static dev.talma.schedules.scenarios.Choices.choose;
import static dev.talma.schedules.scenarios.Choices.jitter;
import static dev.talma.schedules.scenarios.Choices.maybe;
import static dev.talma.schedules.scenarios.Choices.maybeAwaitQuiet;
import static dev.talma.schedules.scenarios.Choices.moment;
import static dev.talma.schedules.scenarios.Choices.momentOrLong;
import static dev.talma.schedules.scenarios.NameScenarios.pauseAround;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorScope;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.ExitReason;
import dev.talma.NoProcessException;
import dev.talma.Supervision;
import dev.talma.SystemClosedException;
import dev.talma.TargetStoppedException;
import dev.talma.observation.SystemEvent;
import dev.talma.otp.ChildSpec;
import dev.talma.otp.StartFailedException;
import dev.talma.otp.Strategy;
import dev.talma.otp.Supervisor;
import dev.talma.schedules.Scenario;
import dev.talma.schedules.control.Schedule;
import dev.talma.schedules.scenarios.Msg.Crash;
import dev.talma.schedules.scenarios.Msg.Do;
import dev.talma.schedules.scenarios.Msg.Get;
import dev.talma.schedules.scenarios.Msg.Note;
import dev.talma.schedules.scenarios.Msg.Num;
import dev.talma.streams.TopicType;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/// The shutdown of a system races with everything else.
public final class ShutdownScenarios {
  private ShutdownScenarios() {}

  private enum Call {
    SEND,
    SEND_TO_NAME,
    ASK,
    ASK_NAME,
    FUTURE,
    SPAWN,
    START_NAME,
    SPAWN_CHILD,
    TIMER,
    CLOSE,
    TERMINATE,
    ESCALATE,
    SCOPE,
    NEXT_SYSTEM,
    SUBSCRIBE,
    SUPERVISOR,
    PUBLISH;

    boolean mayThrow() {
      return !List.of(SEND, SEND_TO_NAME, CLOSE, TERMINATE, NEXT_SYSTEM).contains(this);
    }
  }

  /// Two clients make some call of the API, while the system closes.
  @Scenario(
      promises = {"CL-1", "CL-2", "CL-4", "M-9", "S-11"},
      seeds = 2_500)
  public static void callDuringShutdown() throws Exception {
    try (var race = new Race()) {
      var clients = new Clients(race.system);
      maybeAwaitQuiet();
      for (int client : List.of(0, 1)) {
        Call call = choose(Call.values());
        race.fork(
            () -> {
              jitter();
              try {
                clients.make(call, client);
              } catch (SystemClosedException
                  | NoProcessException
                  | TargetStoppedException
                  | StartFailedException e) {
                check(call.mayThrow(), "a call has thrown", call, e);
              }
            });
      }
      jitter();
      race.system.close();
      checkNoneAlive(clients.actors, "an actor lives after close()");
      race.join();
      checkNoneAlive(clients.actors, "an actor has started after close()");
      checkOrder(clients.seen, true);
      check(
          clients.seen.size() + race.deadLetterCount() >= clients.sent.get(), "a message is lost");
    }
  }

  private static final class Clients {
    final Queue<Num> seen = log();
    final Queue<ActorRef<?>> actors = log();
    final AtomicInteger sent = new AtomicInteger();
    private final Actor<Msg> leaf = echo();
    private final Actor<Msg> code = actor(ctx -> actors.add(ctx.self()), recording(seen));
    private final ActorType<Msg> type = typeOf(code).withIdleTimeout(momentOrLong());
    private final ActorSystem system;
    private final ActorRef<Msg> spawned;
    private final ActorRef<Msg> named;

    Clients(ActorSystem system) {
      this.system = system;
      spawned = system.spawn(code.supervised(RESTART));
      named = system.actor(type, "a");
    }

    void make(Call call, int client) throws InterruptedException {
      switch (call) {
        case SEND -> send(spawned, client);
        case SEND_TO_NAME -> send(named, client);
        case ASK -> spawned.ask(new Get(0));
        case ASK_NAME -> named.ask(new Get(0));
        case FUTURE -> system.actor(type, "b").askAsync(new Get(0)).handle((_, _) -> 0).join();
        case SPAWN -> actors.add(system.spawn(leaf));
        case START_NAME -> system.actor(type, "b");
        case SPAWN_CHILD -> spawned.send(new Do(ctx -> actors.add(ctx.spawn(leaf))));
        case TIMER -> spawned.send(new Do(ctx -> ctx.schedule(new Note(0), moment())));
        case CLOSE -> {
          system.close();
          check(system.isTerminated(), "a second close() has returned early");
        }
        case TERMINATE -> {
          system.terminate();
          check(system.awaitTermination(LONG), "the system has not closed");
        }
        case ESCALATE -> system.spawn(leaf.supervised(Supervision.escalate())).send(new Crash());
        case SCOPE -> {
          try (ActorScope scope = system.scope()) {
            actors.add(scope.spawn(leaf));
          }
        }
        case NEXT_SYSTEM -> {
          try (var next = ActorSystem.create("next" + client)) {
            check(next.spawn(leaf).ask(new Get(3)) == 3, "a wrong reply");
          }
        }
        case SUBSCRIBE -> system.onEvent(SystemEvent.Stopped.class, _ -> {}).cancel();
        case SUPERVISOR -> {
          var spec = Supervisor.spec(Strategy.ONE_FOR_ONE).withChild(ChildSpec.actor("a", code));
          actors.add(Supervisor.start(system, "top" + client, spec));
        }
        case PUBLISH -> TopicType.of("news", Integer.class).on(system, "a").publish(1);
      }
    }

    private void send(ActorRef<Msg> target, int client) {
      for (int n = 0; n < 2; n++) {
        target.send(new Num(client, n));
        sent.incrementAndGet();
      }
    }
  }

  /// A message reaches a named actor just before the shutdown. If the actor is being passivated, its
  /// successor may not start any more, and then the message is a dead letter.
  @Scenario(
      promises = {"N-7", "M-9"},
      seeds = 600)
  public static void sendToNameBeforeShutdown() throws Exception {
    try (var race = new Race()) {
      Queue<Num> seen = log();
      Duration idle = momentOrLong();
      Actor<Msg> code =
          actor(NO_INIT, recording(seen), () -> LockSupport.parkNanos(moment().toNanos()));
      var ref = race.system.actor(typeOf(code).withIdleTimeout(idle), "a");
      pauseAround(idle);
      ref.send(new Num(0, 0));
      race.system.close();
      check(seen.size() + race.deadLetterCount() == 1, "a message is lost or doubled", seen);
      check(seen.size() == 1 || !idle.equals(LONG), "the shutdown has overtaken a message");
    }
  }

  /// An actor crashes at a message of its backlog, while the system closes.
  @Scenario(
      promises = {"E-6", "M-9"},
      seeds = 900)
  public static void crashDuringShutdown() throws Exception {
    try (var race = new Race()) {
      Queue<Num> seen = log();
      var target = race.system.spawn(actor(recording(seen)).supervised(RESTART));
      target.ask(new Get(0));
      for (int n = 0; n < 2; n++) {
        target.send(new Do(_ -> Thread.sleep(maybe("slow") ? Duration.ofMillis(25) : moment())));
        target.send(new Crash());
        target.send(new Num(0, n));
      }
      jitter();
      race.system.close();
      checkOrder(seen, true);
      check(seen.size() == 2, "a crash has lost the backlog", seen);
    }
  }

  /// An interrupt reaches a thread that closes a scope or the system, and waits for a busy actor.
  @Scenario(
      promises = {"O-5", "CL-3"},
      seeds = 600)
  public static void interruptDuringClose() throws Exception {
    try (var race = new Race()) {
      ActorScope scope = race.system.scope();
      Runnable close = maybe("scope") ? scope::close : race.system::close;
      var gate = new Semaphore(0);
      var busy = scope.spawn(actor(_ -> gate.acquire(), IGNORE));
      var idle = scope.spawn(echo());
      await(gate::hasQueuedThreads);
      race.fork(
          () -> {
            close.run();
            check(Thread.interrupted(), "the interrupt flag is lost");
            checkNoneAlive(List.of(busy, idle), "close() has returned early");
          });
      jitter();
      race.interruptLastThread();
      race.join();
      check(busy.exitReason().orElseThrow() instanceof ExitReason.Killed, "no kill", busy);
    }
  }

  /// Two readers use up the time of the shutdown. The writer behind them still cleans up, once.
  @Scenario(promises = "CL-3", seeds = 100)
  public static void cleanUpInTheExtraSecond() throws Exception {
    try (var race = new Race()) {
      Schedule.allowIdleTime(Duration.ofSeconds(15));
      var cleanUps = new AtomicInteger();
      var gate = new Semaphore(0);
      race.system.spawn(actor(NO_INIT, ECHO, cleanUps::incrementAndGet)).ask(new Get(0));
      for (int i = 0; i < 2; i++) {
        race.system.spawn((_, _) -> gate.acquire());
      }
      await(() -> gate.getQueueLength() == 2);
      race.system.close();
      check(cleanUps.get() == 1, "not one clean-up", cleanUps);
    }
  }
}
