package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/// The nodes that want named leases, in the order in which they have asked.
final class LeaseQueue {
  /// For each name of a lease: the waiting nodes with their tickets.
  private final Map<String, Map<NodeId, Long>> waiting = new TreeMap<>();

  /// Called when a node has said which leases it wants.
  void update(NodeId node, Map<String, Long> wanted) {
    waiting
        .entrySet()
        .removeIf(each -> {
          Long ticket = wanted.get(each.getKey());
          boolean _ = ticket == null && each.getValue().remove(node) != null;
          return each.getValue().isEmpty();
        });
    wanted.forEach((name, ticket) -> {
      Map<NodeId, Long> nodes = waiting.computeIfAbsent(name, _ -> new LinkedHashMap<>());
      if (!ticket.equals(nodes.get(node))) {
        nodes.remove(node); // a new wish waits behind the others
        nodes.put(node, ticket);
      }
    });
  }

  /// {@return for each name of a lease, the waiting nodes with their tickets, in the order in which
  /// they have asked}
  Map<String, Map<NodeId, Long>> all() {
    return waiting;
  }
}
