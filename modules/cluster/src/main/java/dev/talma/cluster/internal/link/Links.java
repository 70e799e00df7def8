package dev.talma.cluster.internal.link;

import dev.talma.cluster.NodeId;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/// The links with other nodes.
public final class Links {
  private final ConcurrentMap<NodeId, Link> links = new ConcurrentHashMap<>();

  public Optional<Link> find(NodeId node) {
    return Optional.ofNullable(links.get(node));
  }

  public void add(Link link) {
    links.put(link.peer(), link);
  }

  /// Removes a link. Returns false if another link with the same node has replaced it already.
  public boolean remove(Link link) {
    return links.remove(link.peer(), link);
  }

  public Collection<Link> all() {
    return links.values();
  }
}
