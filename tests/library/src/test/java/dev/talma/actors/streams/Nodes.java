package dev.talma.actors.streams;

import dev.talma.cluster.Cluster;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.internal.coordination.MemoryViewStore;
import dev.talma.cluster.internal.node.ClusterNode;
import dev.talma.postgres.FreePort;
import dev.talma.postgres.TcpProxy;
import dev.talma.testkit.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A cluster with one node for each role, whose leases and connections a test can end.
public final class Nodes implements AutoCloseable {
  public static final String SOURCES = "sources";
  public static final String READERS = "readers";
  public static final String FRONT = "front";
  public static final Duration PATIENCE = Duration.ofSeconds(30);

  private final MemoryViewStore views = new MemoryViewStore();
  private final Map<String, ClusterNode> byRole = new HashMap<>();
  private final List<ClusterNode> running = new ArrayList<>();
  private final List<TcpProxy> proxies = new ArrayList<>();
  private final ClusterSettings common;

  public Nodes(ClusterSettings common) {
    this.common = common;
  }

  public Cluster of(String role) {
    return byRole.get(role);
  }

  /// Starts the node of a role. The former node of that role then leaves, so its actors move.
  public void start(String role, boolean isClient) throws IOException {
    var proxy = new TcpProxy(FreePort.find());
    proxies.add(proxy);
    ClusterSettings settings =
        common
            .withNode(role + "-" + proxies.size())
            .withBind("127.0.0.1", proxy.target())
            .withAdvertised("127.0.0.1", proxy.port());
    var node =
        (ClusterNode)
            ClusterNode.join(isClient ? settings.withClient() : settings.withRoles(role), views);
    running.add(node);
    awaitMembers();
    ClusterNode former = byRole.put(role, node);
    if (former != null) {
      former.close();
      running.remove(former);
      awaitMembers();
    }
  }

  private void awaitMembers() {
    int members = (int) members().count();
    running.forEach(node ->
        Await.until(
            node + " knows all members", PATIENCE, () -> node.awaitExactly(members, PATIENCE)));
  }

  private Stream<ClusterNode> members() {
    return running.stream().filter(node -> !node.isClient());
  }

  /// Runs a task while no node has a lease. A renewal needs the lock of the engine.
  public void withoutLeases(Runnable task) {
    synchronized (views) {
      Await.until(
          "all leases have ended", PATIENCE, () -> members().noneMatch(ClusterNode::hasLease));
      task.run();
    }
    Await.until("all leases are back", PATIENCE, () -> members().allMatch(ClusterNode::hasLease));
  }

  public void breakConnections() throws IOException {
    for (TcpProxy proxy : proxies) {
      proxy.shut();
      proxy.open();
    }
  }

  /// Runs a task while no node reaches another one. All nodes stay members.
  void withoutConnections(Runnable task) throws IOException {
    for (TcpProxy proxy : proxies) {
      proxy.shut();
    }
    try {
      task.run();
    } finally {
      for (TcpProxy proxy : proxies) {
        proxy.open();
      }
    }
  }

  @Override
  public void close() throws IOException {
    running.stream().filter(ClusterNode::isClient).forEach(ClusterNode::close);
    members().forEach(ClusterNode::allClose);
    members().toList().reversed().forEach(ClusterNode::close);
    for (TcpProxy proxy : proxies) {
      proxy.close();
    }
  }
}
