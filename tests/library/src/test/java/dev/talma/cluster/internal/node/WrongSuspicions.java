package dev.talma.cluster.internal.node;

import dev.talma.cluster.Cluster;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.ShardOwners;
import dev.talma.cluster.internal.agreement.SuspicionReason;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/// Lets tests outside of this package make a node suspect a living member.
public final class WrongSuspicions {
  private WrongSuspicions() {}

  /// Makes a node report what it would report after a reset by a firewall.
  public static void report(Cluster reporter, Set<NodeId> suspects) {
    Map<NodeId, SuspicionReason> all = new HashMap<>();
    suspects.forEach(id -> all.put(id, SuspicionReason.REFUSED));
    ((ClusterNode) reporter).wiring().views.updateReport(report -> report.withSuspects(all));
  }

  /// Returns whether a node routes no durable actors to a member. A node knows a view a moment
  /// before it routes by it.
  public static boolean isSuspected(Cluster observer, NodeId member) {
    return ((ClusterNode) observer)
        .wiring()
        .driver
        .routing()
        .owners()
        .map(ShardOwners::view)
        .flatMap(view -> view.find(member))
        .filter(each -> each.suspected() > 0)
        .isPresent();
  }
}
