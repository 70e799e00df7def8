package dev.talma.benchmarks.workload;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.benchmarks.workload.Ask.Get;
import dev.talma.benchmarks.workload.Big.Tour;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/// Many actors ask at the same time, and each asker blocks until it has the reply. Equally many
/// other actors reply, because two actors that ask each other would deadlock. One operation is one
/// ask of any actor.
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class AskingActors {
  static final int ASKS = 25 * 25_000;

  /// Which actors an asker asks.
  public enum Shape {
    /// 25 askers. Each asker has its own partner.
    PARTNERS(25),
    /// 1,000 askers. Each asker chooses an actor at random for each ask.
    RANDOM(1_000);

    final int askers;

    Shape(int askers) {
      this.askers = askers;
    }

    /// {@return the actors among which the asker at a position chooses}
    <T> List<T> targets(List<T> all, int position) {
      return this == PARTNERS ? List.of(all.get(position)) : all;
    }
  }

  /// Tells an asker to start.
  record Start(int position, int asks, CountDownLatch done)
      implements AskingActorsOnPekko.ToAsker {}

  @Benchmark
  @OperationsPerInvocation(ASKS)
  public void pekko(AskingActorsOnPekko side) throws InterruptedException {
    side.run();
  }

  @Benchmark
  @OperationsPerInvocation(ASKS)
  public void handler(Handlers side) throws InterruptedException {
    side.run();
  }

  @Benchmark
  @OperationsPerInvocation(ASKS)
  public void loop(Loop side) throws InterruptedException {
    side.run();
  }

  public static class Handlers extends Askers {
    public Handlers() {
      super(Ask.handlerTarget());
    }

    @Override
    Actor<Start> asker(List<ActorRef<Get>> targets) {
      return Actor.handler(() -> (start, ctx) -> ask(start, targets));
    }
  }

  public static class Loop extends Askers {
    public Loop() {
      super(Ask.loopTarget());
    }

    @Override
    Actor<Start> asker(List<ActorRef<Get>> targets) {
      return (mailbox, ctx) -> {
        for (var start : mailbox) {
          ask(start, targets);
        }
      };
    }
  }

  private static void ask(Start start, List<ActorRef<Get>> targets) {
    var tour = new Tour();
    tour.start(start.position, start.asks, start.done);
    while (tour.goesOn()) {
      var _ = tour.pick(targets).ask(new Get());
    }
  }

  /// The code that is the same in both styles of actors.
  public abstract static class Askers extends TalmaState {
    @Param public Shape shape = Shape.PARTNERS;

    private final Actor<Get> target;
    private final List<ActorRef<Start>> askers = new ArrayList<>();

    Askers(Actor<Get> target) {
      this.target = target;
    }

    abstract Actor<Start> asker(List<ActorRef<Get>> targets);

    @Setup
    public void spawnActors() {
      var all = Stream.generate(() -> system.spawn(target)).limit(shape.askers).toList();
      for (int i = 0; i < shape.askers; i++) {
        askers.add(system.spawn(asker(shape.targets(all, i))));
      }
    }

    void run() throws InterruptedException {
      var done = new CountDownLatch(shape.askers);
      for (int i = 0; i < shape.askers; i++) {
        askers.get(i).send(new Start(i, ASKS / shape.askers, done));
      }
      Latches.await(done);
    }
  }
}
