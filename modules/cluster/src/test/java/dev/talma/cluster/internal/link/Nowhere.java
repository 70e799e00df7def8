package dev.talma.cluster.internal.link;

import dev.talma.ActorRef;
import dev.talma.cluster.NodeId;
import java.util.Optional;

/// An address book of a node for messages that contain no references. Only the sender of a message
/// has an address.
public record Nowhere(NodeId self) implements RefResolver {
  @Override
  public Place of(ActorRef<?> ref, Class<?> protocol) {
    return new Place.At(self, new RemoteTarget.Single(1, "/somebody"));
  }

  @Override
  public ActorRef<?> named(RemoteTarget.Named target, Optional<String> role) {
    throw new UnsupportedOperationException(target.path());
  }

  @Override
  public ActorRef<?> unnamed(NodeId node, RemoteTarget.Single target) {
    throw new UnsupportedOperationException(target.path());
  }
}
