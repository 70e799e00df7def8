package dev.talma.benchmarks.workload;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.benchmarks.workload.Ask.Get;
import dev.talma.benchmarks.workload.Big.Tour;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;

/// 200 virtual threads ask 1,000 named actors at random, as the threads of a web server do. One
/// operation finds an actor by its name, asks it, and waits for the reply.
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class AskingThreads {
  private static final int THREADS = 200;
  private static final int ASKS = THREADS * 500;

  static final List<String> NAMES = IntStream.range(0, 1_000).mapToObj(i -> "user-" + i).toList();

  @Benchmark
  @OperationsPerInvocation(ASKS)
  public void pekko(AskingThreadsOnPekko side) throws InterruptedException {
    run(side::ask);
  }

  @Benchmark
  @OperationsPerInvocation(ASKS)
  public void handler(Handlers side) throws InterruptedException {
    run(side::ask);
  }

  @Benchmark
  @OperationsPerInvocation(ASKS)
  public void loop(Loop side) throws InterruptedException {
    run(side::ask);
  }

  private static void run(Consumer<String> ask) throws InterruptedException {
    var done = new CountDownLatch(THREADS);
    for (int i = 0; i < THREADS; i++) {
      var tour = new Tour();
      tour.start(i, ASKS / THREADS, done);
      Thread.startVirtualThread(() -> {
        while (tour.goesOn()) {
          ask.accept(tour.pick(NAMES));
        }
      });
    }
    Latches.await(done);
  }

  public static class Handlers extends Named {
    public Handlers() {
      super(Ask.handlerTarget());
    }
  }

  public static class Loop extends Named {
    public Loop() {
      super(Ask.loopTarget());
    }
  }

  /// The code that is the same in both styles of actors.
  abstract static class Named extends TalmaState {
    private final ActorType<Get> type;

    Named(Actor<Get> actor) {
      type = ActorType.of("user", Get.class, _ -> actor);
    }

    void ask(String name) {
      var _ = system.actor(type, name).ask(new Get());
    }
  }
}
