package dev.talma.benchmarks.workload;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Request;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;

/// Sends one ask after the other to one actor. One operation is one ask with its reply. The asker
/// is an actor, or a thread outside of the actor system.
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class Ask {
  static final int QUESTIONS = 5_000;

  /// The request.
  record Get() implements Request<Get, Integer> {}

  /// Tells the asking actor to start.
  record Start(int questions, CountDownLatch done) implements AskOnPekko.ToAsker {}

  @Benchmark
  public int pekkoFromThread(AskOnPekko side) {
    return side.askFromThread();
  }

  @Benchmark
  @OperationsPerInvocation(QUESTIONS)
  public void pekkoFromActor(AskOnPekko side) throws InterruptedException {
    side.askFromActor();
  }

  @Benchmark
  public int handlerFromThread(Handlers side) {
    return side.target.ask(new Get());
  }

  @Benchmark
  @OperationsPerInvocation(QUESTIONS)
  public void handlerFromActor(Handlers side) throws InterruptedException {
    side.askFromActor();
  }

  @Benchmark
  public int loopFromThread(Loop side) {
    return side.target.ask(new Get());
  }

  @Benchmark
  @OperationsPerInvocation(QUESTIONS)
  public void loopFromActor(Loop side) throws InterruptedException {
    side.askFromActor();
  }

  public static class Handlers extends Askers {
    public Handlers() {
      super(handlerTarget());
    }

    @Override
    Actor<Start> asker(ActorRef<Get> target) {
      return Actor.handler(() -> (start, ctx) -> ask(start, target));
    }
  }

  public static class Loop extends Askers {
    public Loop() {
      super(loopTarget());
    }

    @Override
    Actor<Start> asker(ActorRef<Get> target) {
      return (mailbox, ctx) -> {
        for (var start : mailbox) {
          ask(start, target);
        }
      };
    }
  }

  /// {@return a handler that replies}
  static Actor<Get> handlerTarget() {
    return Actor.handler(() -> {
      var answers = new Answers();
      return (get, ctx) -> ctx.reply(get, answers.next());
    });
  }

  /// {@return a loop actor that replies}
  static Actor<Get> loopTarget() {
    return (mailbox, ctx) -> {
      var answers = new Answers();
      for (var get : mailbox) {
        ctx.reply(get, answers.next());
      }
    };
  }

  /// The state of the actor that replies. The replies are small numbers, so no new object is
  /// created for them.
  static final class Answers {
    private int last;

    int next() {
      last = (last + 1) & 63;
      return last;
    }
  }

  private static void ask(Start start, ActorRef<Get> target) {
    long sum = 0;
    for (int i = 0; i < start.questions; i++) {
      sum += target.ask(new Get());
    }
    if (sum <= 0) {
      throw new IllegalStateException(
          "a reply is wrong"); // then the latch stays closed, and the benchmark fails
    }
    start.done.countDown();
  }

  /// The code that is the same in both styles of actors.
  abstract static class Askers extends TalmaState {
    final ActorRef<Get> target;
    private final ActorRef<Start> asker;

    Askers(Actor<Get> actor) {
      target = system.spawn(actor);
      asker = system.spawn(asker(target));
    }

    abstract Actor<Start> asker(ActorRef<Get> target);

    void askFromActor() throws InterruptedException {
      var done = new CountDownLatch(1);
      asker.send(new Start(QUESTIONS, done));
      Latches.await(done);
    }
  }
}
