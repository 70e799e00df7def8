package dev.talma.durable.overload;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.Handler;
import dev.talma.Request;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.Lease;
import dev.talma.otp.Agent;
import dev.talma.routing.Router;
import dev.talma.routing.Routing;
import dev.talma.store.MemoryStore;
import dev.talma.streams.TopicType;
import dev.talma.testkit.Await;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/// A node that works through one backlog of each kind, and does other work beside each. It prints
/// `KIND: fair` if that work has ended before the backlog.
final class BusyNode {
  enum Kind {
    HANDLERS,
    LOOPS,
    PAIRS_OF_HANDLERS,
    PAIRS_OF_LOOPS,
    SERVERS,
    DURABLE,
    ROUTERS,
    ASKS,
    STREAMS
  }

  record Piece() implements Request<Piece, Done> {}

  private static final Piece PIECE = new Piece();
  private static final Duration PATIENCE = Duration.ofSeconds(100);
  private static final int CARRIERS = Integer.getInteger("jdk.virtualThreadScheduler.parallelism");
  private static final int BACKLOG = 500_000;

  /// The messages that are left of the current backlog.
  private final AtomicInteger left = new AtomicInteger();

  private final Handler<Piece> worker = (_, ctx) -> work(() -> ctx.self().send(PIECE));
  private final Handler<Piece> player =
      (_, ctx) -> work(() -> ctx.sender(Piece.class).orElseThrow().send(PIECE));
  private final TopicType<String> news = TopicType.of("news", String.class);

  private final ActorType<Piece> importers =
      ActorType.of(
              "importer",
              Piece.class,
              () ->
                  Actor.<Piece, Integer>stateful(
                      () -> 0,
                      (count, _, ctx) -> {
                        work(() -> ctx.timers().start("next", PIECE, Duration.ZERO));
                        return count + 1;
                      }))
          .withState(Integer.class)
          .durable();

  private final WorkflowType<String, String> orders =
      WorkflowType.resilient(
              "order",
              String.class,
              String.class,
              (item, flow) -> flow.step("pack", String.class, _ -> item))
          .withKeepTrying(Duration.ZERO);

  public static void main(String[] args) throws Exception {
    new BusyNode().run();
    Runtime.getRuntime().halt(0);
  }

  private void run() throws InterruptedException {
    Cluster node =
        Cluster.join(c ->
            c.withNode("busy")
                .withTypes(importers, orders.actors(), news.actors())
                .withSystem(s -> s.withStore(new MemoryStore()).withAskTimeout(PATIENCE)));
    otherWork(node, "first");
    IO.println("> reports: " + (medianDelayOfReports(node) < 500 * CARRIERS ? "fair" : "starved"));
    Lease lease = node.lock("all the time", PATIENCE).orElseThrow();
    for (Kind kind : Kind.values()) {
      var before = new AtomicInteger(1);
      Await.until(
          "the former work has ended", PATIENCE, () -> before.getAndSet(left.get()) == left.get());
      left.set(BACKLOG);
      for (int i = 0; i < 4 * CARRIERS; i++) {
        begin(node, kind, kind + "-" + i);
      }
      Await.until("the work has begun", PATIENCE, () -> left.get() < BACKLOG - 2_000);
      for (int i = 0; i < 3; i++) {
        otherWork(node, kind + "-" + i);
      }
      int rest = left.get();
      Await.until("the backlog continues", PATIENCE, () -> left.get() <= Math.max(0, rest - 2_000));
      boolean isFair = left.getAndSet(0) > 0 && node.isReady() && lease.isHeld();
      IO.println("> " + kind + (isFair ? ": fair" : ": starved"));
    }
  }

  /// An importer reports to an idle handler. {@return the median number of messages that the busy actors
  /// have handled before a report has arrived}
  private int medianDelayOfReports(ActorSystem node) {
    List<Integer> delays = new CopyOnWriteArrayList<>();
    var sent = new AtomicInteger();
    ActorRef<Integer> display =
        node.spawn(Actor.handler(() -> (then, _) -> delays.add(then - left.get())));
    Handler<Piece> importer =
        (piece, ctx) -> {
          if (sent.get() == delays.size()) {
            sent.incrementAndGet();
            display.send(left.get());
          }
          worker.handle(piece, ctx);
        };
    left.set(BACKLOG);
    for (int i = 0; i < 4 * CARRIERS; i++) {
      node.spawn(actor(false, i == 0 ? importer : worker)).send(PIECE);
    }
    Await.until("the reports", PATIENCE, () -> delays.size() > 100 || left.get() <= 0);
    List<Integer> sorted = delays.stream().sorted().toList();
    return left.getAndSet(0) > 0 ? sorted.get(sorted.size() / 2) : BACKLOG;
  }

  private void work(Runnable next) {
    for (long end = System.nanoTime() + 20_000; System.nanoTime() - end < 0; ) {
      Thread.onSpinWait();
    }
    if (left.decrementAndGet() > 0) {
      next.run();
    }
  }

  private static Actor<Piece> actor(boolean isLoop, Handler<Piece> handler) {
    return isLoop
        ? Actor.of(
            Piece.class,
            (mailbox, ctx) -> {
              for (Piece piece : mailbox) {
                handler.handle(piece, ctx);
              }
            })
        : Actor.handler(Piece.class, () -> handler);
  }

  private void begin(ActorSystem node, Kind kind, String name) {
    boolean isLoop = kind == Kind.LOOPS || kind == Kind.PAIRS_OF_LOOPS;
    switch (kind) {
      case HANDLERS, LOOPS -> node.spawn(actor(isLoop, worker)).send(PIECE);
      case PAIRS_OF_HANDLERS, PAIRS_OF_LOOPS -> {
        ActorRef<Piece> partner = node.spawn(actor(isLoop, player));
        node.spawn(actor(isLoop, (_, _) -> partner.send(PIECE))).send(PIECE);
      }
      case SERVERS -> count(Agent.start(node, () -> 0));
      case DURABLE -> {
        for (int i = 0; i < 50; i++) {
          node.actor(importers, name).send(PIECE);
        }
      }
      case ROUTERS -> {
        var pool = new CompletableFuture<ActorRef<Piece>>();
        Actor<Piece> routee = actor(false, (_, _) -> work(() -> pool.join().send(PIECE)));
        pool.complete(node.spawn(Router.pool(2, routee, Routing.roundRobin())));
        pool.join().send(PIECE);
      }
      case STREAMS -> {
        var topic = news.on(node, name);
        Actor<String> reader =
            (mailbox, ctx) -> {
              topic.subscribe(ctx, it -> it);
              ctx.scheduleEvery("first", Duration.ofMillis(100));
              mailbox.forEach(it -> work(() -> topic.publish(it)));
            };
        var _ = node.spawn(reader);
      }
      case ASKS -> {
        ActorRef<Piece> last = node.spawn(actor(true, (piece, ctx) -> ctx.reply(piece)));
        ActorRef<Piece> middle =
            node.spawn(actor(false, (piece, ctx) -> ctx.reply(piece, last.ask(PIECE))));
        node.spawn(
                actor(
                    false,
                    (piece, ctx) -> {
                      middle.ask(PIECE);
                      worker.handle(piece, ctx);
                    }))
            .send(PIECE);
      }
    }
  }

  /// An agent is a `GenServer`.
  private void count(Agent<Integer> agent) {
    agent.cast(it -> {
      work(() -> count(agent));
      return it + 1;
    });
  }

  private void otherWork(ActorSystem node, String name) throws InterruptedException {
    for (boolean isLoop : new boolean[] {false, true}) {
      node.spawn(actor(isLoop, (piece, ctx) -> ctx.reply(piece))).ask(PIECE);
    }
    Actor<String> alarm =
        (mailbox, ctx) -> {
          ctx.schedule("due", Duration.ofMillis(1));
          var _ = mailbox.take();
        };
    var _ = node.spawn(alarm).onExit().join();
    var _ = orders.on(node, name).start("tea").result(PATIENCE);
    Thread.startVirtualThread(() -> node.problems().now()).join();
  }
}
