package dev.talma.benchmarks.cluster;

import dev.talma.ActorRef;
import dev.talma.cluster.Cluster;
import dev.talma.postgres.PostgresServer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;

/// Measures the time from the loss of a process until one of its durable actors has stored a change
/// on another node, and has replied. This process is a member, and asks the actor every 20 ms; the
/// first reply counts. With PostgreSQL as the engine there are two nodes, with seeds three.
///
/// Prints `sample killed MS` after `kill -9`, and `sample silent MS` after `kill -STOP`.
public final class FailoverProbe {
  private static final int KILLS = 5;
  private static final int FREEZES = 3;
  private static final Duration BETWEEN_ASKS = Duration.ofMillis(20);

  private final BenchNode.Setup setup;
  private final Cluster own;

  /// The oldest process comes first, and is lost next.
  private final Deque<NodeProcess> others = new ArrayDeque<>();

  private int started;

  private FailoverProbe(BenchNode.Setup setup) {
    this.setup = setup;
    this.own = Cluster.join(s -> setup.applyTo(s, "own", NodeProcess.port(setup, 0)));
  }

  /// Runs the measurement.
  ///
  /// @param args `postgres`, `seeds`, or `seeds-fast` for seeds with fast failover; the number of
  ///   rounds, of which more than five do not count
  public static void main(String... args) throws Exception {
    int rounds = Integer.parseInt(args[1]);
    try (PostgresServer server = PostgresServer.start()) {
      List<String> seeds = args[0].equals("postgres") ? List.of() : NodeProcess.seeds();
      var probe =
          new FailoverProbe(
              new BenchNode.Setup(server.url(), seeds, !args[0].equals("seeds"), "lan"));
      try {
        for (int i = 1; i < Math.max(2, seeds.size()); i++) {
          probe.start(NodeProcess.port(probe.setup, i));
        }
        for (int i = 0; i < Math.min(rounds, KILLS); i++) {
          System.out.println("sample killed " + probe.loseNode(false));
        }
        for (int i = 0; i < Math.min(rounds, FREEZES); i++) {
          System.out.println("sample silent " + probe.loseNode(true));
        }
      } finally {
        probe.others.forEach(NodeProcess::close);
      }
    }
    System.out.flush();
    Runtime.getRuntime().halt(0);
  }

  private void start(int port) throws IOException {
    others.add(new NodeProcess("node-" + ++started, port, setup));
  }

  private void awaitMembers() throws IOException, InterruptedException {
    for (NodeProcess other : others) {
      other.awaitMembers(others.size() + 1);
    }
    while (!BenchNode.awaitExactly(own, others.size() + 1)
        || !own.view().orElseThrow().moves().isEmpty()
        || own.view().orElseThrow().voters().size() != setup.seeds().size()) {
      Thread.sleep(BETWEEN_ASKS);
    }
  }

  private double loseNode(boolean isSilent) throws Exception {
    awaitMembers();
    NodeProcess lost = others.element();
    ActorRef<BenchNode.Visit> actor = null;
    for (int i = 0; i < 100; i++) { // also lets each node load its classes
      ActorRef<BenchNode.Visit> each = own.actor(BenchNode.COUNTER, "counter-" + i);
      actor = each.ask(new BenchNode.Visit(), BenchNode.PATIENCE).equals(lost.name) ? each : actor;
    }
    Objects.requireNonNull(actor, "the node has no actor");
    Thread.sleep(
        ThreadLocalRandom.current().nextLong(500, 1000)); // any moment between two renewals
    long begin = System.nanoTime();
    if (isSilent) {
      lost.freeze();
    } else {
      lost.kill();
    }
    double millis = (awaitOther(actor, lost.name) - begin) / 1e6;
    others.remove().close();
    start(lost.port);
    return millis;
  }

  /// {@return the time of the first reply from another node}
  private static long awaitOther(ActorRef<BenchNode.Visit> actor, String lost)
      throws InterruptedException {
    CompletableFuture<Long> answered = new CompletableFuture<>();
    while (!answered.isDone()) {
      var _ =
          actor
              .askAsync(new BenchNode.Visit(), Duration.ofSeconds(30))
              .thenApply(node -> !node.equals(lost) && answered.complete(System.nanoTime()));
      Thread.sleep(BETWEEN_ASKS);
    }
    return answered.join();
  }
}
