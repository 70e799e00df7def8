package dev.talma.cluster.internal.remoting;

import dev.talma.cluster.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Finds out which node has to reply to a request that is forwarded from node to node. Only one
/// node has to reply at a time.
///
/// Each node that forwards the request reports that to the asker's node. The reports may arrive in
/// any order. For each node, this class computes a count: how often the node got the request, minus
/// how often the node forwarded the request. When all reports have arrived, the count is 1 for the
/// node that has to reply, and 0 for all others. Before all reports have arrived, every node that
/// may have the request has a positive count.
///
/// @param counts the count of each node that has got or forwarded the request
record ForwardedAskLocator(Map<NodeId, Integer> counts) {

  ForwardedAskLocator {
    counts = Map.copyOf(counts);
  }

  static ForwardedAskLocator of(NodeId first) {
    return new ForwardedAskLocator(Map.of(first, 1));
  }

  /// Counts a report that one node has forwarded the request to another node.
  ForwardedAskLocator moved(NodeId from, NodeId to) {
    return given(from).plus(to, 1);
  }

  /// Counts a report that one node has forwarded the request to a node that is lost.
  ForwardedAskLocator given(NodeId from) {
    return plus(from, -1);
  }

  /// Removes a lost node.
  ForwardedAskLocator without(NodeId node) {
    Map<NodeId, Integer> others = new HashMap<>(counts);
    others.remove(node);
    return new ForwardedAskLocator(others);
  }

  /// {@return the nodes that may have the request}
  Set<NodeId> holders() {
    return counts.entrySet().stream()
        .filter(each -> each.getValue() > 0)
        .map(Map.Entry::getKey)
        .collect(Collectors.toUnmodifiableSet());
  }

  /// Returns whether a node has or had the request, as far as the reports say.
  boolean knows(NodeId node) {
    return counts.containsKey(node);
  }

  /// Returns whether no node can have the request any more.
  boolean isOver() {
    return counts.values().stream().noneMatch(count -> count > 0);
  }

  private ForwardedAskLocator plus(NodeId node, int more) {
    Map<NodeId, Integer> changed = new HashMap<>(counts);
    changed.merge(node, more, Integer::sum);
    return new ForwardedAskLocator(changed);
  }
}
