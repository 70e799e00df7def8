package dev.talma.benchmarks.workload;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.benchmarks.workload.Ask.Get;
import dev.talma.benchmarks.workload.Rounds.Batch;
import dev.talma.otp.ChildSpec;
import dev.talma.otp.Server;
import dev.talma.otp.Strategy;
import dev.talma.otp.Supervisor;
import dev.talma.otp.SupervisorSpec;
import dev.talma.routing.Router;
import dev.talma.routing.Routing;
import dev.talma.streams.ActorStream;
import dev.talma.streams.Subscribe;
import dev.talma.streams.Subscribers;
import dev.talma.streams.TopicType;
import dev.talma.testkit.TestSettings;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

/// Measures features that the main rows do not use, at sizes at which a slow algorithm would show.
public final class FeaturesProbe {
  private static final int MICROSECONDS = 1_000;
  private static final int MILLISECONDS = 1_000_000;
  private static final int CALLS = 100;
  private static final int WORKERS = 64;
  private static final int JOBS = 50_000;
  private static final int NAMES = 30_000;
  private static final int EVENTS = 500;
  private static final int CHILDREN = 10_000;

  private record Watch(ActorRef<Integer> to) implements Subscribe<Watch, Integer> {}

  private final Rounds rounds;

  private FeaturesProbe(Rounds rounds) {
    this.rounds = rounds;
  }

  /// Prints samples with the name of the feature as their key.
  ///
  /// @param args the feature, and the number of rounds
  public static void main(String... args) throws Exception {
    var probe = new FeaturesProbe(new Rounds(args[1]));
    String key = args[0];
    switch (key) {
      case "advance-after-end" -> probe.advanceAfterAnEnd(key);
      case "advance-1000" -> probe.advanceThroughTimers(key, 1_000);
      case "advance-10000" -> probe.advanceThroughTimers(key, 10_000);
      case "close-topics" -> probe.closeWithTopics(key);
      default -> {
        try (var system = ActorSystem.create("features")) {
          probe.measure(key, system);
        }
      }
    }
  }

  private void measure(String key, ActorSystem system) throws Exception {
    ActorRef<Get> target = system.spawn(Ask.handlerTarget());
    switch (key) {
      case "ask-async-joined" -> inHandler(key, system, () -> target.askAsync(new Get()).join());
      case "multi-call" ->
          inHandler(
              key, system, () -> Server.multiCall(List.of(target), new Get(), Latches.TIMEOUT));
      case "least-loaded" -> leastLoaded(key, system);
      case "running-names" -> runningNames(key, system);
      case "for-each" -> forEach(key, system);
      case "restart" -> restart(key, system);
      default -> throw new IllegalArgumentException("There is no feature " + key);
    }
  }

  private static <M> Actor<M> idle() {
    return Actor.handler(() -> (_, _) -> {});
  }

  private void advanceAfterAnEnd(String key) throws Exception {
    try (var system = TestSystem.create("features", TestSettings::withVirtualTime)) {
      Actor<String> brief = Actor.handler(() -> (_, ctx) -> ctx.stop());
      rounds.measure(
          key,
          MICROSECONDS,
          () -> {
            system.spawn(brief).send("end");
            system.advance(Duration.ofSeconds(1));
            return 1;
          });
    }
  }

  /// Each actor has one timer, and each timer has its own instant.
  private void advanceThroughTimers(String key, int actors) throws Exception {
    Actor<Integer> sleeper =
        Actor.handler(() ->
            (millis, ctx) -> {
              if (millis > 0) {
                var _ = ctx.schedule(0, Duration.ofMillis(millis));
              }
            });
    rounds.measureBatches(
        key,
        MICROSECONDS,
        () -> {
          try (var system = TestSystem.create("features", TestSettings::withVirtualTime)) {
            for (int millis = 1; millis <= actors; millis++) {
              system.spawn(sleeper).send(millis);
            }
            system.settle();
            return Batch.of(() -> {
              system.advance(Duration.ofMillis(actors));
              return actors;
            });
          }
        });
  }

  private void closeWithTopics(String key) throws Exception {
    TopicType<String> news = TopicType.of("news", String.class);
    rounds.measureBatches(
        key,
        MICROSECONDS,
        () -> {
          var system = ActorSystem.create("features");
          var subscribed = new CountDownLatch(CALLS);
          Actor<String> reader =
              Actor.handler(() ->
                  (topic, ctx) -> {
                    var _ = news.on(system, topic).subscribe(ctx, text -> text);
                    subscribed.countDown();
                  });
          for (int topic = 0; topic < CALLS; topic++) {
            system.spawn(reader).send("topic-" + topic);
          }
          Latches.await(subscribed);
          return Batch.of(() -> {
            system.close();
            return CALLS;
          });
        });
  }

  private void inHandler(String key, ActorSystem system, Runnable call) throws Exception {
    ActorRef<CountDownLatch> caller =
        system.spawn(
            Actor.handler(() ->
                (done, _) -> {
                  call.run();
                  done.countDown();
                }));
    rounds.measure(
        key,
        MICROSECONDS,
        () -> {
          for (int i = 0; i < CALLS; i++) {
            var done = new CountDownLatch(1);
            caller.send(done);
            Latches.await(done);
          }
          return CALLS;
        });
  }

  /// All workers are blocked while the router hands out the jobs.
  private void leastLoaded(String key, ActorSystem system) throws Exception {
    Actor<CompletableFuture<Void>> worker = Actor.handler(() -> (release, _) -> release.join());
    rounds.measureBatches(
        key,
        MICROSECONDS,
        () -> {
          var release = new CompletableFuture<Void>();
          var pool = system.spawn(Router.pool(WORKERS, worker, Routing.leastLoaded()));
          Batch batch =
              Batch.of(() -> {
                for (int job = 0; job < JOBS; job++) {
                  pool.send(release);
                }
                while (pool.waiting() > 0) {
                  Thread.yield();
                }
                return JOBS;
              });
          release.complete(null);
          pool.stop();
          boolean _ = pool.awaitTermination(Latches.TIMEOUT);
          return batch;
        });
  }

  private void runningNames(String key, ActorSystem system) throws Exception {
    ActorType<String> rooms = ActorType.of("room", String.class, () -> idle());
    for (int room = 0; room < NAMES; room++) {
      var _ = system.actor(rooms, "room-" + room);
    }
    rounds.measureBatches(
        key,
        MILLISECONDS,
        () -> {
          System.gc(); // so that each listing begins without a window of names
          return Batch.of(() -> {
            List<String> page = system.runningNames(rooms, "", 100);
            while (!page.isEmpty()) {
              page = system.runningNames(rooms, page.getLast(), 100);
            }
            return 1;
          });
        });
  }

  private void forEach(String key, ActorSystem system) throws Exception {
    Handler<Watch> source =
        (watch, ctx) -> {
          Subscribers<Integer> readers = Subscribers.of(ctx, Watch.class);
          readers.add(watch, 0);
          for (int event = 1; event < EVENTS; event++) {
            readers.send(event);
          }
          readers.complete();
        };
    var sources = ActorType.of("source", Watch.class, () -> Actor.handler(() -> source));
    rounds.measure(
        key,
        1,
        () -> {
          var events = new AtomicInteger();
          ActorStream<Integer> stream = ActorStream.of(system, sources, "one", Watch::new);
          stream.forEach(_ -> events.incrementAndGet());
          return events.get();
        });
  }

  private void restart(String key, ActorSystem system) throws Exception {
    var starts = new Semaphore(0);
    ChildSpec<String> restarted = ChildSpec.handler("restarted", () -> new Brief(starts));
    SupervisorSpec spec =
        Supervisor.spec(Strategy.ONE_FOR_ONE)
            .withIntensity(1_000_000, Duration.ofMillis(1))
            .withChild(restarted);
    var supervisor = Supervisor.start(system, "top", spec);
    for (int child = 1; child < CHILDREN; child++) {
      var _ = Supervisor.startChild(supervisor, ChildSpec.actor("child-" + child, idle()));
    }
    ActorRef<String> child = Supervisor.child(system, supervisor, restarted);
    starts.acquire();
    rounds.measure(
        key,
        MICROSECONDS,
        () -> {
          child.send("end");
          starts.acquire();
          var _ = Supervisor.getChildSpec(supervisor, "restarted"); // the restart is over then
          return 1;
        });
  }

  /// A child that ends at its first message.
  private record Brief(Semaphore starts) implements Handler<String> {
    @Override
    public void init(Context<String> ctx) {
      starts.release();
    }

    @Override
    public void handle(String message, Context<String> ctx) {
      ctx.stop();
    }
  }
}
