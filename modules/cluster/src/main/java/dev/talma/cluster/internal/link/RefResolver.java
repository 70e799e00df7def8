package dev.talma.cluster.internal.link;

import dev.talma.ActorRef;
import dev.talma.cluster.NodeId;
import java.util.Optional;

/// Converts actor references to [places][Place], and places to actor references. Nodes can send
/// places to each other.
public interface RefResolver {

  /// The place of an actor, as it is written in messages.
  sealed interface Place {
    /// A named actor, on whichever node it lives.
    ///
    /// @param target the type and the name of the actor
    /// @param role the role of the nodes on which actors of the type may live; included because the
    ///   other node may not know the type
    record Anywhere(RemoteTarget.Named target, Optional<String> role) implements Place {}

    /// An actor that is not named, and its node.
    record At(NodeId node, RemoteTarget.Single target) implements Place {}
  }

  NodeId self();

  /// {@return the place of an actor}
  ///
  /// @param protocol the class of the messages that other nodes may send to the actor; Object if it
  ///   is not known
  /// @throws dev.talma.TalmaException if the actor runs in a system that is no node of this cluster
  Place of(ActorRef<?> ref, Class<?> protocol);

  /// {@return the reference to a named actor} This node need not know the type of the actor.
  ///
  /// @param target the type and the name of the actor
  /// @param role the role of the nodes on which actors of the type may live, if the reference
  ///   contains it
  /// @throws dev.talma.codec.format.types.MalformedException if the type or the name is invalid
  ActorRef<?> named(RemoteTarget.Named target, Optional<String> role);

  /// {@return the reference to an actor that is not named}
  ActorRef<?> unnamed(NodeId node, RemoteTarget.Single target);
}
