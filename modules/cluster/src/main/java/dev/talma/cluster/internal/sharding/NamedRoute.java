package dev.talma.cluster.internal.sharding;

import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.link.PlaceholderActorTypes;
import dev.talma.cluster.internal.link.RemoteTarget;
import dev.talma.cluster.internal.placement.ActorLocation;
import dev.talma.cluster.internal.placement.NamedActorKey;
import dev.talma.cluster.internal.placement.RoutingTable;
import dev.talma.remote.RoutableEnvelope;
import dev.talma.remote.Route;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The route to a named actor, on whichever node it lives.
public final class NamedRoute implements Route {
  private final NamedActorRouter router;
  private final RemoteTarget.Named target;
  private volatile Kind kind;

  /// The last result of [#locate]. For the next message, the routing table is mostly the same.
  private volatile @Nullable Known known;

  /// The node that was told that this node watches the actor; null if there is none.
  private volatile @Nullable NodeId watchedAt;

  /// Whether the watchers want the actor to be started.
  private volatile boolean started;

  /// The values that depend on the actor type.
  private record Kind(ActorType<?> type, NamedActorKey key) {
    static Kind of(ActorType<?> type, RemoteTarget.Named target) {
      return new Kind(type, NamedActorKey.of(target.type(), target.name(), type.role()));
    }
  }

  private record Known(RoutingTable routing, NamedActorKey key, ActorLocation location) {}

  NamedRoute(NamedActorRouter router, ActorType<?> type, RemoteTarget.Named target) {
    this.router = router;
    this.target = target;
    this.kind = Kind.of(type, target);
  }

  public ActorType<?> type() {
    return kind.type;
  }

  /// Called when a received reference contains the role of the type. This node uses the role if it
  /// does not know the type, and has not learned a role before.
  void learn(String role) {
    Kind present = kind;
    if (PlaceholderActorTypes.is(present.type) && present.type.role().isEmpty()) {
      kind = Kind.of(PlaceholderActorTypes.of(target.type(), Optional.of(role)), target);
    }
  }

  public RemoteTarget.Named target() {
    return target;
  }

  public NamedActorKey key() {
    return kind.key;
  }

  /// {@return the reference that programs use}
  ActorRef<?> ref() {
    return router.handle(target).ref();
  }

  /// {@return where the actor lives}
  ActorLocation locate(RoutingTable routing) {
    Known last = known;
    NamedActorKey key = kind.key;
    if (last != null && last.routing == routing && last.key == key) {
      return last.location;
    }
    ActorLocation location = routing.locate(key);
    known = new Known(routing, key, location);
    return location;
  }

  @Nullable NodeId watchedAt() {
    return watchedAt;
  }

  void watchedAt(@Nullable NodeId node) {
    watchedAt = node;
  }

  @Override
  public void carry(RoutableEnvelope envelope) {
    router.send(this, envelope);
  }

  @Override
  public Optional<ActorRef<?>> here() {
    return router.here(target);
  }

  @Override
  public Optional<String> delay() {
    return router.isWithoutCluster()
        ? Optional.of("this node has not joined a cluster yet")
        : Optional.of("its shard has to move to another node").filter(_ -> router.isMoving(this));
  }

  /// Returns whether the watchers want the actor to be started.
  boolean isStarted() {
    return started;
  }

  @Override
  public void watch(boolean starts) {
    started = starts;
    router.watches().watch(this);
  }

  @Override
  public void unwatch() {
    router.watches().unwatch(this);
  }

  @Override
  public String toString() {
    return router.clusterName() + ":";
  }
}
