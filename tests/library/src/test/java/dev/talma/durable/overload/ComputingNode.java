package dev.talma.durable.overload;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Done;
import dev.talma.Handler;
import dev.talma.Request;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/// A node whose carrier threads are full of requests that hash passwords. It prints `> CASE: fair` if
/// its actors do their work before the carriers have made too many hashes.
final class ComputingNode {
  record Line() implements Request<Line, Done> {}

  private static final Duration PATIENCE = Duration.ofSeconds(100);
  private static final int CARRIERS = Integer.getInteger("jdk.virtualThreadScheduler.parallelism");
  private static final int ROUNDS_OF_A_HASH = 20_000_000;

  /// As much work as 20 hashes.
  private static final int LINES = 20_000;

  private final AtomicInteger hashes = new AtomicInteger();
  private final Semaphore[] clients = new Semaphore[CARRIERS];

  @SuppressWarnings("unused") // keeps the computations from being optimized away
  private volatile long sink;

  public static void main(String[] args) {
    new ComputingNode().run();
    Runtime.getRuntime().halt(0);
  }

  /// With equal turns, an import takes about 20 hashes, and with turns of half a hash it takes 40. Other
  /// processes can slow down a single import, so the best of five counts.
  static final class EqualTurns {
    public static void main(String[] args) {
      var node = new ComputingNode();
      var system = ActorSystem.create("logins");
      node.startClients();
      for (boolean isLoop : new boolean[] {false, true}) {
        report(isLoop, IntStream.range(0, 5).anyMatch(_ -> node.importsLines(system, isLoop, 33)));
      }
      Runtime.getRuntime().halt(0);
    }
  }

  private void run() {
    var system = ActorSystem.create("logins");
    ActorRef<Line> idle = system.spawn(Actor.handler(() -> (line, ctx) -> ctx.reply(line)));
    idle.ask(new Line(), PATIENCE);
    startClients();
    for (boolean isLoop : new boolean[] {false, true}) {
      report(isLoop, importsLines(system, isLoop, 120));
    }

    // From here on, each carrier has a queue of requests that is never empty.
    for (Semaphore open : clients) {
      open.release(2);
    }
    int before = hashes.get();
    Await.until("the queues are full", PATIENCE, () -> hashes.get() > before + 10 * CARRIERS);
    for (int i = 0; i < 5; i++) {
      idle.ask(new Line(), PATIENCE);
    }
    IO.println("> idle actor: fair");
  }

  private static void report(boolean isLoop, boolean isFair) {
    IO.println("> " + (isLoop ? "loop" : "handler") + (isFair ? ": fair" : ": starved"));
  }

  private void startClients() {
    for (int i = 0; i < CARRIERS; i++) {
      Semaphore open = new Semaphore(1);
      clients[i] = open;
      Thread.ofPlatform().daemon().start(() -> sendLogins(open));
    }
  }

  private void sendLogins(Semaphore open) {
    while (true) {
      open.acquireUninterruptibly();
      Thread.startVirtualThread(() -> {
        compute(ROUNDS_OF_A_HASH);
        hashes.incrementAndGet();
        open.release();
      });
    }
  }

  /// {@return whether an import has ended before each carrier has made more than so many hashes}
  private boolean importsLines(ActorSystem system, boolean isLoop, int maxHashes) {
    var lines = new AtomicInteger();
    Handler<Line> handler =
        (line, ctx) -> {
          compute(ROUNDS_OF_A_HASH / 1_000);
          if (lines.incrementAndGet() < LINES) {
            ctx.self().send(line);
          }
        };
    Actor<Line> loop =
        (mailbox, ctx) -> {
          for (Line line : mailbox) {
            handler.handle(line, ctx);
          }
        };
    int limit = hashes.get() + maxHashes * CARRIERS;
    system.spawn(isLoop ? loop : Actor.handler(() -> handler)).send(new Line());
    Await.until("the import", PATIENCE, () -> lines.get() == LINES || hashes.get() > limit);
    return lines.getAndSet(LINES) == LINES;
  }

  private void compute(int rounds) {
    long value = 1;
    for (int i = rounds; i > 0; i--) {
      value = value * 6_364_136_223_846_793_005L + (value >>> 29);
    }
    sink = value;
  }
}
