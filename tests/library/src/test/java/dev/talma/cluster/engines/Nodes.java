package dev.talma.cluster.engines;

import dev.talma.ActorType;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.Timing;
import dev.talma.cluster.internal.node.ClusterNode;
import dev.talma.postgres.FreePort;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;

/// The nodes of one cluster in this JVM. Each start takes a new name. With seeds, there are three
/// seed addresses, and a new node takes a free one if there is one.
public final class Nodes implements AutoCloseable {
  public static final Duration LONG = Duration.ofSeconds(60);

  public enum Engine {
    SEEDS,
    POSTGRES
  }

  private final UnaryOperator<ClusterSettings> common;
  private final List<Integer> seedPorts = new ArrayList<>();
  private final List<Cluster> running = new CopyOnWriteArrayList<>();
  private final List<Cluster> clients = new ArrayList<>();
  private int started;

  /// @param common changes the settings of each node, also those of the engine
  public Nodes(Engine engine, UnaryOperator<ClusterSettings> common)
      throws IOException, SQLException {
    DataSource source = engine == Engine.POSTGRES ? TestPostgres.newSchema() : null;
    while (source == null && seedPorts.size() < 3) {
      seedPorts.add(FreePort.find());
    }
    String[] seeds = seedPorts.stream().map(port -> "127.0.0.1:" + port).toArray(String[]::new);
    this.common =
        settings -> {
          ClusterSettings timed = settings.withTiming(Timing.local());
          return common.apply(source == null ? timed.withSeeds(seeds) : timed.withPostgres(source));
        };
  }

  /// Starts nodes, and waits until all nodes agree.
  public Nodes start(int count) {
    for (int i = 0; i < count; i++) {
      Cluster _ = join(UnaryOperator.identity());
    }
    awaitMembers();
    return this;
  }

  /// Starts a node, and does not wait for the others.
  Cluster join(UnaryOperator<ClusterSettings> own) {
    int port =
        seedPorts.stream()
            .filter(seed -> running.stream().noneMatch(node -> node.address().port() == seed))
            .findFirst()
            .orElse(0);
    String name = "node-" + ++started;
    Cluster node =
        Cluster.join(s -> own.apply(common.apply(s.withNode(name).withBind("127.0.0.1", port))));
    running.add(node);
    return node;
  }

  /// {@return a client without a database, whose seed is the last node}
  Cluster client(ActorType<?>... types) {
    String seed = running.getLast().address().toString();
    Cluster client =
        Cluster.join(s ->
            s.withNode("client")
                .withClient()
                .withSeeds(seed)
                .withTiming(Timing.local())
                .withTypes(types));
    clients.add(client);
    return client;
  }

  public List<Cluster> all() {
    return List.copyOf(running);
  }

  Cluster get(int index) {
    return running.get(index);
  }

  public void kill(Cluster node) {
    running.remove(node);
    ((ClusterNode) node).crash();
  }

  public void leave(Cluster node) {
    running.remove(node);
    node.close();
  }

  /// Waits until the members are exactly the running nodes.
  public void awaitMembers() {
    for (Cluster node : running) {
      Await.until(
          node + " sees exactly " + running,
          LONG,
          () -> ((ClusterNode) node).awaitExactly(running.size(), Duration.ZERO));
    }
  }

  /// Waits until as many nodes vote, as far as each node knows.
  void awaitVoters(int count) {
    Await.value(
        count + " nodes vote",
        LONG,
        () -> running.stream().map(node -> node.view().orElseThrow()).toList(),
        views -> views.stream().allMatch(view -> view.voters().size() == count));
  }

  /// Waits until no actors move, as far as each node knows.
  void awaitEndOfMoves() {
    Await.until(
        "no actors move",
        LONG,
        () -> running.stream().allMatch(node -> node.view().orElseThrow().moves().isEmpty()));
  }

  @Override
  public void close() {
    clients.forEach(Cluster::close);
    all().forEach(this::kill);
  }
}
