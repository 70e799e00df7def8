package dev.talma.cluster.internal.link;

import dev.talma.cluster.NodeId;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/// The links with other nodes.
public final class PeerLinks {
  private final ConcurrentMap<NodeId, PeerLink> links = new ConcurrentHashMap<>();

  public Optional<PeerLink> find(NodeId node) {
    return Optional.ofNullable(links.get(node));
  }

  public void add(PeerLink link) {
    links.put(link.peer(), link);
  }

  /// Removes a link. Returns false if another link with the same node has replaced it already.
  public boolean remove(PeerLink link) {
    return links.remove(link.peer(), link);
  }

  public Collection<PeerLink> all() {
    return links.values();
  }
}
