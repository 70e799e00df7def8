package dev.talma.micrometer;

import dev.talma.ActorSystem;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.ClusterCounters;
import dev.talma.cluster.ClusterView;
import java.util.function.ToDoubleFunction;

/// The meters that only the nodes of a cluster have. No other class uses the cluster module, which
/// can be absent.
final class ClusterMeters {
  private ClusterMeters() {}

  /// Registers the meters, if the system is a node.
  static void register(ActorSystem system, Meters meters) {
    if (!(system instanceof Cluster node)) {
      return;
    }
    meters.gauge(
        "talma.cluster.ready",
        "1 if the node can send messages to named actors, otherwise 0",
        node,
        n -> n.isReady() ? 1 : 0);
    meters.gauge(
        "talma.cluster.members",
        "Members of the cluster that the node knows",
        node,
        n -> n.members().size());
    meters.gauge(
        "talma.cluster.view",
        "Number of the agreed list of members that the node follows",
        node,
        n -> n.view().map(ClusterView::number).orElse(0L));
    counter(
        node,
        meters,
        "talma.cluster.messages.sent",
        "Messages and replies that the node has sent to other nodes",
        ClusterCounters::sent);
    counter(
        node,
        meters,
        "talma.cluster.messages.received",
        "Messages and replies that have arrived from other nodes",
        ClusterCounters::received);
    counter(
        node,
        meters,
        "talma.cluster.messages.lost",
        "Messages, replies and moving states that were lost with another node",
        ClusterCounters::lost);
    counter(
        node,
        meters,
        "talma.cluster.messages.refused",
        "Malformed or forbidden frames from other nodes",
        ClusterCounters::refused);
    String moves = "Named actors that have moved to or from the node";
    counter(
        node, meters, "talma.cluster.moves", moves, ClusterCounters::movedIn, "direction", "in");
    counter(
        node, meters, "talma.cluster.moves", moves, ClusterCounters::movedOut, "direction", "out");
  }

  private static void counter(
      Cluster node,
      Meters meters,
      String name,
      String description,
      ToDoubleFunction<ClusterCounters> value,
      String... tags) {
    meters.counter(name, description, node, n -> value.applyAsDouble(n.clusterCounters()), tags);
  }
}
