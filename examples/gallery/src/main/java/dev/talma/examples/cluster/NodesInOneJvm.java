package dev.talma.examples.cluster;

import dev.talma.cluster.Cluster;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.DevelopmentCluster;
import java.util.function.UnaryOperator;

/// Runs all nodes of an example in this JVM.
final class NodesInOneJvm implements Nodes {
  private final DevelopmentCluster cluster;

  NodesInOneJvm(int count, UnaryOperator<ClusterSettings> configure) {
    cluster = DevelopmentCluster.start(count, configure);
    cluster.nodes().forEach(ExampleTypes::begin);
  }

  @Override
  public Cluster here() {
    return cluster.node(0);
  }

  @Override
  public String add() {
    Cluster node = cluster.add();
    ExampleTypes.begin(node);
    return node.name();
  }

  @Override
  public void leave(String name) {
    cluster.leave(node(name));
  }

  @Override
  public void kill(String name) {
    cluster.crash(node(name));
    cluster.awaitMembers();
  }

  private Cluster node(String name) {
    return cluster.nodes().stream()
        .filter(node -> node.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no node " + name + " runs"));
  }

  @Override
  public void close() {
    cluster.close();
  }
}
