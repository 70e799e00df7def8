package dev.talma.cluster.internal.sharding;

import dev.talma.ActorRef;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.link.RemoteTarget;
import dev.talma.remote.RoutableEnvelope;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;

/// For each link with a named actor, this class records the node on which the named actor lived
/// when the link began. If the connection with the recorded node is lost, the link ends, even if
/// the named actor has moved to another node meanwhile. This class is not told about every end of a
/// link, so some entries may be out of date.
///
/// *Threading*: every thread may call every method.
final class LinkedActorLocations {
  private final Map<ActorRef<?>, Map<RemoteTarget.Named, NodeId>> nodes = new WeakHashMap<>();

  /// A link between an actor of this node and a named actor.
  ///
  /// @param here the actor of this node
  record Between(ActorRef<?> here, RemoteTarget.Named there) {}

  /// Called when two actors are about to be linked. The named actor lives on the given node.
  synchronized void begin(ActorRef<?> here, RemoteTarget.Named there, NodeId node) {
    nodes.computeIfAbsent(here, _ -> new HashMap<>(2)).put(there, node);
  }

  /// Called when a link ends, or before it is created again.
  synchronized void end(ActorRef<?> here, RemoteTarget.Named there) {
    nodes.computeIfPresent(
        here,
        (_, each) -> {
          each.remove(there);
          return each.isEmpty() ? null : each;
        });
  }

  /// Called when an actor of this node sends a message or a signal to a named actor, before the
  /// message or signal is routed.
  void sends(RoutableEnvelope envelope, RemoteTarget.Named to) {
    switch (envelope.kind()) {
      case LINK, UNLINK, EXIT -> envelope.from().ifPresent(from -> end(from, to));
      case MESSAGE, SYSTEM_MESSAGE, STOP, KILL -> {}
    }
  }

  /// Called when a message or a signal to a named actor is about to be sent to another node.
  void sends(RoutableEnvelope envelope, RemoteTarget.Named to, NodeId node) {
    if (envelope.kind() == RoutableEnvelope.Kind.LINK) {
      envelope.from().ifPresent(from -> begin(from, to, node));
    }
  }

  /// Called when the connection with a node is lost. {@return the links that end with the
  /// connection}
  synchronized List<Between> lost(NodeId node) {
    List<Between> all = new ArrayList<>();
    nodes.forEach((here, each) ->
        each.entrySet()
            .removeIf(
                link -> link.getValue().equals(node) && all.add(new Between(here, link.getKey()))));
    nodes.values().removeIf(Map::isEmpty);
    return all;
  }
}
