package dev.talma.admin;

import dev.talma.ActorRef;
import dev.talma.internal.ClusterGateway;
import java.time.Duration;

/// What a node knows about the node of a spawned actor elsewhere. Each answer is false for any other
/// reference.
public final class RemoteNodeStatus {
  private RemoteNodeStatus() {}

  /// {@return whether the node of an actor is a member that has begun to close}
  ///
  /// @param actor the actor
  /// @param type a type that the node has hosted
  public static boolean isClosing(ActorRef<?> actor, String type) {
    return ClusterGateway.nodeOf(actor).filter(it -> it.isOnClosingNode(actor, type)).isPresent();
  }

  /// {@return whether the cluster has removed the node of an actor, and no outage explains that}
  ///
  /// @param actor the actor
  /// @param afterOutage how long a living node may stay away after this node has its own lease again
  public static boolean isDead(ActorRef<?> actor, Duration afterOutage) {
    return ClusterGateway.nodeOf(actor)
        .filter(it -> it.isOnDeadNode(actor, afterOutage))
        .isPresent();
  }
}
