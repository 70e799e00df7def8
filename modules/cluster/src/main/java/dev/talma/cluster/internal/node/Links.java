package dev.talma.cluster.internal.node;

import dev.talma.cluster.NodeId;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/// The links with other nodes.
final class Links {
  private final ConcurrentMap<NodeId, Link> links = new ConcurrentHashMap<>();

  Optional<Link> find(NodeId node) {
    return Optional.ofNullable(links.get(node));
  }

  void add(Link link) {
    links.put(link.peer(), link);
  }

  /// Removes a link. Returns false if another link with the same node has replaced it already.
  boolean remove(Link link) {
    return links.remove(link.peer(), link);
  }

  Collection<Link> all() {
    return links.values();
  }
}
