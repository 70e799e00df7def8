package dev.talma.cluster.internal.placement;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.ClusterIdentity;
import dev.talma.cluster.internal.agreement.ShardAllocation;
import dev.talma.cluster.internal.agreement.ShardMove;
import dev.talma.cluster.internal.agreement.ShardOwners;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Finds the [ActorLocation] of each named actor. A routing table is a snapshot of what [Placement]
/// knows.
///
/// *Threading*: immutable; every thread may call every method.
public final class RoutingTable {
  private final NodeId self;
  private final @Nullable ShardOwners owners;
  private final Optional<String> refused;

  /// Whether the lease of this node is valid.
  private final boolean isLeaseValid;

  /// For each incoming transfer of which at least one part is released: the hashes of the actors
  /// that this node has not received yet.
  private final Map<ShardTransfer, Set<Long>> missingActors;

  RoutingTable(
      NodeId self,
      @Nullable ShardOwners owners,
      Optional<String> refused,
      boolean isLeaseValid,
      Map<ShardTransfer, Set<Long>> missingActors) {
    this.self = self;
    this.owners = owners;
    this.refused = refused;
    this.isLeaseValid = isLeaseValid;
    this.missingActors = Map.copyOf(missingActors);
  }

  /// {@return the owners in the current view; empty if this node follows none yet}
  public Optional<ShardOwners> owners() {
    return Optional.ofNullable(owners);
  }

  /// {@return the reason if no named actors can run, because there are too few members; empty
  /// otherwise}
  public Optional<String> refusal() {
    return refused;
  }

  /// {@return whether named actors can run: this node follows a view with enough members, and its
  /// lease is valid}
  public boolean isReady() {
    return isValid() && refused.isEmpty();
  }

  /// {@return whether this node follows a view, and its lease is valid}
  public boolean isValid() {
    return owners != null && isLeaseValid;
  }

  /// {@return whether this node follows the given view, or a later view of the same cluster}
  ///
  /// @param identity the cluster to which the view belongs
  /// @param number the number of the view
  public boolean follows(ClusterIdentity identity, long number) {
    return owners != null
        && owners.view().identity().equals(identity)
        && owners.view().number() >= number;
  }

  /// {@return whether the nodes of another cluster have to join the cluster of this node}
  ///
  /// @param other the identity of the other cluster
  public boolean outranks(ClusterIdentity other) {
    return isValid() && owners != null && owners.view().identity().outranks(other);
  }

  /// {@return the node that owns an actor; empty if there is none}
  ///
  /// @param key the actor
  public Optional<NodeId> owner(NamedActorKey key) {
    return owners == null || refused.isPresent()
        ? Optional.empty()
        : owners.owner(key.type(), owners.shard(key.hash()));
  }

  /// {@return the node that still hands the shard of an actor over to this node; empty if there is
  /// none}
  ///
  /// @param key the actor
  public Optional<NodeId> formerOwner(NamedActorKey key) {
    return moveOf(key).filter(move -> move.owner().equals(self)).flatMap(ShardMove::from);
  }

  /// {@return as [#formerOwner], for a move to any node}
  ///
  /// @param key the actor
  public Optional<NodeId> formerOwnerOfAnyMove(NamedActorKey key) {
    return moveOf(key).flatMap(ShardMove::from);
  }

  private Optional<ShardMove> moveOf(NamedActorKey key) {
    return Optional.ofNullable(owners)
        .map(known -> known.move(key.type(), known.shard(key.hash())));
  }

  /// {@return whether the shard of an actor is on its way from one node to another}
  ///
  /// @param key the actor
  public boolean isMoving(NamedActorKey key) {
    return Optional.ofNullable(owners)
        .map(known -> known.move(key.type(), known.shard(key.hash())))
        .flatMap(ShardMove::from)
        .isPresent();
  }

  /// {@return where an actor lives}
  ///
  /// *Invariant*: the result is [ActorLocation#HERE] only if this node owns the actor's shard, and
  /// its lease is valid. If the shard still moves here, the former owner must also have released
  /// the actor.
  ///
  /// @param key the actor
  public ActorLocation locate(NamedActorKey key) {
    if (owners == null) {
      return ActorLocation.UNKNOWN;
    }
    if (refused.isPresent()) {
      return new ActorLocation.Nowhere(refused.get());
    }
    int shard = owners.shard(key.hash());
    Optional<NodeId> owner = owners.owner(key.type(), shard);
    if (owner.isEmpty()) {
      ShardAllocation known = owners.view().types().get(key.type());
      String role = known == null ? key.role() : known.role();
      return new ActorLocation.Nowhere(
          role.isEmpty()
              ? "No member of the cluster can run " + key
              : "No member of the cluster has the role "
                  + role
                  + ", which "
                  + key
                  + " needs, together with this type");
    }
    ShardMove move = owners.move(key.type(), shard);
    Optional<NodeId> from = move == null ? Optional.empty() : move.from();
    if (!owner.get().equals(self)) {
      boolean leaves = from.equals(Optional.of(self));
      return new ActorLocation.There(
          owner.get(),
          leaves && move != null ? new ShardTransfer(owner.get(), move.since()) : null);
    }
    if (!isLeaseValid) {
      return ActorLocation.LATER;
    }
    if (from.isEmpty() || move == null) {
      return ActorLocation.HERE;
    }
    Set<Long> missing = missingActors.get(new ShardTransfer(from.get(), move.since()));
    return missing == null || missing.contains(key.hash())
        ? ActorLocation.LATER
        : ActorLocation.HERE;
  }
}
