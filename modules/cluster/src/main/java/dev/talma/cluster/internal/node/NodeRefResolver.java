package dev.talma.cluster.internal.node;

import dev.talma.ActorRef;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.link.RefResolver;
import dev.talma.cluster.internal.link.RemoteTarget;
import dev.talma.cluster.internal.remoting.ExportedActors;
import dev.talma.cluster.internal.remoting.ExportedActors.UnnamedActorRoute;
import dev.talma.cluster.internal.sharding.NamedActorRouter;
import dev.talma.cluster.internal.sharding.NamedRoute;
import dev.talma.codec.format.types.MalformedException;
import dev.talma.codec.format.types.UnwritableException;
import dev.talma.remote.Extension;
import dev.talma.remote.Gateway;
import java.util.Optional;

/// Implements [RefResolver] with the actors that this node knows.
record NodeRefResolver(
    NodeId self,
    String clusterName,
    Gateway gateway,
    ExportedActors exportedActors,
    NamedActorRouter router)
    implements RefResolver {

  @Override
  public Place of(ActorRef<?> ref, Class<?> protocol) {
    ActorRef<?> resolved = gateway.resolve(ref);
    return switch (gateway.route(resolved).orElse(null)) {
      case NamedRoute named -> new Place.Anywhere(named.target(), named.type().role());
      case UnnamedActorRoute unnamed -> new Place.At(unnamed.node(), unnamed.target());
      case null -> ofActor(resolved, protocol);
      default -> throw foreign(ref);
    };
  }

  /// Returns the place of an actor that runs in this JVM, on this node or on another node.
  private Place ofActor(ActorRef<?> ref, Class<?> protocol) {
    if (gateway.isLocal(ref)) {
      return home(ref, protocol);
    }
    return other(ref).orElseThrow(() -> foreign(ref)).home(ref, protocol);
  }

  /// {@return the resolver of the node in this JVM on which an actor runs; empty if the actor runs
  /// on no node of this cluster}
  private Optional<NodeRefResolver> other(ActorRef<?> ref) {
    return gateway
        .home(ref)
        .map(Extension::system)
        .filter(ClusterNode.class::isInstance)
        .map(node -> ((ClusterNode) node).wiring().resolver)
        .filter(other -> other.clusterName.equals(clusterName));
  }

  /// Converts a reference of another node in the same JVM to a reference of this node. {@return the
  /// reference for this node; the given reference if the conversion is not possible}
  ActorRef<?> own(ActorRef<?> ref) {
    if (other(ref).isEmpty()) {
      return ref;
    }
    try {
      return switch (gateway.route(ref).orElse(null)) {
        case NamedRoute named -> named(named.target(), named.type().role());
        case UnnamedActorRoute unnamed -> unnamed(unnamed.node(), unnamed.target());
        case null, default -> ref;
      };
    } catch (MalformedException noSuchType) {
      return ref;
    }
  }

  /// Whether a reference leads to a named actor, on any node.
  boolean isNamed(ActorRef<?> ref) {
    return gateway.route(ref).orElse(null) instanceof NamedRoute
        || (gateway.isLocal(ref) && router.activations().targetOf(ref).isPresent());
  }

  private Place home(ActorRef<?> ref, Class<?> protocol) {
    return router
        .activations()
        .targetOf(ref)
        .<Place>map(target -> new Place.Anywhere(target, router.role(target)))
        .orElseGet(() -> new Place.At(self, exportedActors.export(ref, protocol)));
  }

  private static UnwritableException foreign(ActorRef<?> ref) {
    return new UnwritableException(
        ref
            + " lives in a system that is no node of this cluster, so that its reference means"
            + " nothing on other nodes. Spawn the actor on a node of the cluster");
  }

  @Override
  public ActorRef<?> named(RemoteTarget.Named target, Optional<String> role) {
    return router.handle(target, role).ref();
  }

  @Override
  public ActorRef<?> unnamed(NodeId node, RemoteTarget.Single target) {
    return exportedActors.ref(node, target);
  }
}
