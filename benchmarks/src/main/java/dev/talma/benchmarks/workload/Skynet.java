package dev.talma.benchmarks.workload;

import static java.util.Objects.requireNonNull;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.Mailbox;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;

/// A tree of actors with ten children each, and a million leaves. Each leaf sends its number to its
/// parent. Each inner actor adds up the numbers from its children, sends the sum to its parent, and
/// ends. One operation is one leaf.
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class Skynet {
  static final int LEAVES = 1_000_000;
  static final int BRANCHES = 10;
  static final long SUM = LEAVES * (LEAVES - 1L) / 2;

  /// The messages of an actor in the tree.
  sealed interface ToNode {}

  /// Starts an actor: says which leaves are below it, and which actor gets their sum.
  record Start(long first, int leaves, ActorRef<ToNode> parent) implements ToNode {}

  /// The sum of one branch.
  record Sum(long value) implements ToNode, SkynetOnPekko.ToNode {}

  /// Receives the sum of all leaves.
  static final class Result {
    private final CountDownLatch done = new CountDownLatch(1);
    private final AtomicLong sum = new AtomicLong();

    void set(long value) {
      sum.set(value);
      done.countDown();
    }

    void check() throws InterruptedException {
      Latches.await(done);
      if (sum.get() != SUM) {
        throw new IllegalStateException("the sum %,d is wrong".formatted(sum.get()));
      }
    }
  }

  @Benchmark
  @OperationsPerInvocation(LEAVES)
  public void pekko(SkynetOnPekko side) throws InterruptedException {
    side.run();
  }

  @Benchmark
  @OperationsPerInvocation(LEAVES)
  public void handler(Handlers side) throws InterruptedException {
    side.run();
  }

  @Benchmark
  @OperationsPerInvocation(LEAVES)
  public void loop(Loop side) throws InterruptedException {
    side.run();
  }

  public static class Handlers extends Tree {
    private static final Actor<ToNode> NODE = Actor.handler(NodeHandler::new);

    public Handlers() {
      super(NODE);
    }
  }

  private static final class NodeHandler implements Handler<ToNode> {
    private @Nullable ActorRef<ToNode> parent;
    private int open = BRANCHES;
    private long sum;

    @Override
    public void handle(ToNode message, Context<ToNode> ctx) {
      switch (message) {
        case Start(long first, int leaves, var above) when leaves == 1 -> {
          above.send(new Sum(first));
          ctx.stopNow();
        }
        case Start start -> {
          parent = start.parent;
          branch(start, ctx, Handlers.NODE);
        }
        case Sum(long value) -> {
          sum += value;
          if (--open == 0) {
            requireNonNull(parent).send(new Sum(sum));
            ctx.stopNow();
          }
        }
      }
    }
  }

  public static class Loop extends Tree {
    private static final Actor<ToNode> NODE = Skynet::node;

    public Loop() {
      super(NODE);
    }
  }

  private static void node(Mailbox<ToNode> mailbox, Context<ToNode> ctx) {
    int open = BRANCHES;
    long sum = 0;
    var parent = ctx.self();
    for (var message : mailbox) {
      switch (message) {
        case Start(long first, int leaves, var above) when leaves == 1 -> {
          above.send(new Sum(first));
          return;
        }
        case Start start -> {
          parent = start.parent;
          branch(start, ctx, Loop.NODE);
        }
        case Sum(long value) -> {
          sum += value;
          if (--open == 0) {
            parent.send(new Sum(sum));
            return;
          }
        }
      }
    }
  }

  private static void branch(Start start, Context<ToNode> ctx, Actor<ToNode> node) {
    int leaves = start.leaves / BRANCHES;
    for (int i = 0; i < BRANCHES; i++) {
      ctx.spawn(node).send(new Start(start.first + (long) i * leaves, leaves, ctx.self()));
    }
  }

  /// The code that is the same in both styles of actors.
  abstract static class Tree extends TalmaState {
    private final Actor<ToNode> node;

    Tree(Actor<ToNode> node) {
      this.node = node;
    }

    void run() throws InterruptedException {
      var result = new Result();
      ActorRef<ToNode> top =
          system.spawn(
              Actor.handler(() ->
                  (message, ctx) -> {
                    if (message instanceof Sum(long value)) {
                      result.set(value);
                      ctx.stopNow();
                    }
                  }));
      system.spawn(node).send(new Start(0, LEAVES, top));
      result.check();
    }
  }
}
