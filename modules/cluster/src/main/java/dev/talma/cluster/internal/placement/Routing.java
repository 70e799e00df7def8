package dev.talma.cluster.internal.placement;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.Allocation;
import dev.talma.cluster.internal.agreement.Move;
import dev.talma.cluster.internal.agreement.Origin;
import dev.talma.cluster.internal.agreement.Owners;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Finds the place of each named actor. A routing is a snapshot of what [Placement] knows.
///
/// *Threading*: immutable; every thread may call every method.
public final class Routing {
  private final NodeId self;
  private final @Nullable Owners owners;
  private final Optional<String> refused;
  private final boolean valid;

  /// For each step of which at least one part is complete: the marks of the actors that this node
  /// has not got yet.
  private final Map<Step, Set<Long>> opened;

  Routing(
      NodeId self,
      @Nullable Owners owners,
      Optional<String> refused,
      boolean valid,
      Map<Step, Set<Long>> opened) {
    this.self = self;
    this.owners = owners;
    this.refused = refused;
    this.valid = valid;
    this.opened = Map.copyOf(opened);
  }

  /// {@return the owners in the present view; empty if this node follows none yet}
  public Optional<Owners> owners() {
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
    return owners != null && valid;
  }

  /// {@return whether this node follows the given view, or a later view of the same cluster}
  ///
  /// @param origin the origin of the view
  /// @param number the number of the view
  public boolean follows(Origin origin, long number) {
    return owners != null
        && owners.view().origin().equals(origin)
        && owners.view().number() >= number;
  }

  /// {@return whether the nodes of another cluster have to join the cluster of this node}
  ///
  /// @param other the origin of the other cluster
  public boolean outranks(Origin other) {
    return isValid() && owners != null && owners.view().origin().outranks(other);
  }

  /// {@return the node that owns an actor; empty if there is none}
  ///
  /// @param key the actor
  public Optional<NodeId> owner(Key key) {
    return owners == null || refused.isPresent()
        ? Optional.empty()
        : owners.owner(key.type(), owners.shard(key.mark()));
  }

  /// {@return the node that still hands the shard of an actor over to this node; empty if there is none}
  ///
  /// @param key the actor
  public Optional<NodeId> formerOwner(Key key) {
    return moveOf(key).filter(move -> move.owner().equals(self)).flatMap(Move::from);
  }

  /// {@return as [#formerOwner], for a move to any node}
  ///
  /// @param key the actor
  public Optional<NodeId> originOfMove(Key key) {
    return moveOf(key).flatMap(Move::from);
  }

  private Optional<Move> moveOf(Key key) {
    return Optional.ofNullable(owners)
        .map(known -> known.move(key.type(), known.shard(key.mark())));
  }

  /// {@return whether the shard of an actor is on its way from one node to another}
  ///
  /// @param key the actor
  public boolean isMoving(Key key) {
    return Optional.ofNullable(owners)
        .map(known -> known.move(key.type(), known.shard(key.mark())))
        .flatMap(Move::from)
        .isPresent();
  }

  /// {@return where an actor lives}
  ///
  /// @param key the actor
  public Place place(Key key) {
    if (owners == null) {
      return Place.UNKNOWN;
    }
    if (refused.isPresent()) {
      return new Place.Nowhere(refused.get());
    }
    int shard = owners.shard(key.mark());
    Optional<NodeId> owner = owners.owner(key.type(), shard);
    if (owner.isEmpty()) {
      Allocation known = owners.view().types().get(key.type());
      String role = known == null ? key.role() : known.role();
      return new Place.Nowhere(
          role.isEmpty()
              ? "No member of the cluster can run " + key
              : "No member of the cluster has the role "
                  + role
                  + ", which "
                  + key
                  + " needs, together with this type");
    }
    Move move = owners.move(key.type(), shard);
    Optional<NodeId> from = move == null ? Optional.empty() : move.from();
    if (!owner.get().equals(self)) {
      boolean leaves = from.equals(Optional.of(self));
      return new Place.There(
          owner.get(), leaves && move != null ? new Step(owner.get(), move.since()) : null);
    }
    if (!valid) {
      return Place.LATER;
    }
    if (from.isEmpty() || move == null) {
      return Place.HERE;
    }
    Set<Long> missing = opened.get(new Step(from.get(), move.since()));
    return missing == null || missing.contains(key.mark()) ? Place.LATER : Place.HERE;
  }
}
