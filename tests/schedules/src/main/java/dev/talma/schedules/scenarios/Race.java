package dev.talma.schedules.scenarios;

import static dev.talma.schedules.scenarios.Actors.IGNORE;
import static dev.talma.schedules.scenarios.Actors.actor;
import static dev.talma.schedules.scenarios.Actors.typeOf;
import static dev.talma.schedules.scenarios.Checks.await;
import static dev.talma.schedules.scenarios.Checks.check;
import static dev.talma.schedules.scenarios.Checks.log;
import static dev.talma.schedules.scenarios.Choices.choose;
import static dev.talma.schedules.scenarios.Choices.jitter;
import static dev.talma.schedules.scenarios.Choices.maybe;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.SystemSettings;
import dev.talma.observation.SystemEvent;
import dev.talma.schedules.control.Schedule;
import dev.talma.schedules.scenarios.Msg.Num;
import dev.talma.schedules.scenarios.Msg.Step;
import dev.talma.spi.Metrics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/// The system of a scenario, and the clients that race on it. A third of the systems have metrics.
final class Race implements AutoCloseable {
  interface Job {
    void run() throws Exception;
  }

  final ActorSystem system;
  private final List<Thread> threads = new ArrayList<>();
  private final AtomicInteger busyActors = new AtomicInteger();
  private final Gauges gauges = new Gauges();

  Race() {
    this(settings -> settings);
  }

  Race(UnaryOperator<SystemSettings> settings) {
    boolean hasMetrics = choose("bare", "bare", "metrics").equals("metrics");
    system =
        ActorSystem.create(
            "race", it -> settings.apply(hasMetrics ? it.withMetrics(_ -> gauges) : it));
  }

  /// Starts a job on a new thread.
  void fork(Job job) {
    Thread thread = Schedule.thread("client", () -> run(job));
    threads.add(thread);
    thread.start();
  }

  /// Starts a job on a new thread or inside of a new actor, as the seed decides.
  void forkAnywhere(Job job) {
    if (maybe("client thread")) {
      fork(job);
      return;
    }
    busyActors.incrementAndGet();
    Step init =
        _ -> {
          run(job);
          busyActors.decrementAndGet();
        };
    system.spawn(actor(init, IGNORE));
  }

  /// Ends an actor from a new thread, at some moment of the race.
  void forkEnd(ActorRef<Msg> actor, Ending ending) {
    fork(() -> {
      jitter();
      ending.applyTo(actor);
    });
  }

  /// Starts two senders, each with three numbered messages.
  void forkSenders(ActorRef<? super Num> target) {
    for (int sender : List.of(0, 1)) {
      forkAnywhere(() -> {
        for (int n = 0; n < 3; n++) {
          target.send(new Num(sender, n));
        }
      });
    }
  }

  void interruptLastThread() {
    threads.getLast().interrupt();
  }

  /// Waits until all jobs have ended.
  void join() throws InterruptedException {
    for (Thread thread : threads) {
      thread.join();
    }
    threads.clear();
    await(() -> busyActors.get() == 0);
  }

  /// {@return an actor with this code, which is either named or spawned}
  ActorRef<Msg> namedOrSpawned(Actor<Msg> code) {
    return maybe("named") ? system.actor(typeOf(code), "a") : system.spawn(code);
  }

  long deadLetterCount() {
    return system.counters().deadLetters().values().stream().mapToLong(it -> it).sum();
  }

  /// {@return a log that gets each later dead letter with a [Num]}
  Queue<Num> recordDeadLetters() {
    Queue<Num> dead = log();
    system.onEvent(
        SystemEvent.DeadLettered.class,
        event -> {
          if (event.letter().message() instanceof Num num) {
            dead.add(num);
          }
        });
    return dead;
  }

  @Override
  public void close() {
    system.close();
    check(system.isTerminated(), "CL-1: close() has returned, but the system has not closed");
    check(system.counters().live() == 0, "CL-1: actors live after close()", system.counters());
    Schedule.awaitQuiet();
    check(gauges.areZero(), "the gauge of waiting messages is not zero after close()");
  }

  private static void run(Job job) {
    try {
      job.run();
    } catch (Throwable thrown) {
      Schedule.fail("a client has thrown " + thrown, thrown);
    }
  }

  private static final class Gauges implements Metrics.Recorder {
    private final Queue<LongSupplier> all = log();

    boolean areZero() {
      return all.stream().allMatch(gauge -> gauge.getAsLong() == 0);
    }

    @Override
    public void typeStarted(String type, LongSupplier waiting) {
      all.add(waiting);
    }

    @Override
    public void asked(String type, Metrics.AskOutcome outcome, Duration took) {}

    @Override
    public void committed(int changes, boolean succeeded, Duration took) {}

    @Override
    public void end() {}
  }
}
