package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;

/// Says which node owns each named actor in one view. The names are divided into *shards* by their
/// hash. All actors of a [Group] with names in the same shard live on the same node. A shard
/// belongs to the node that the [Ring] names, unless the view contains a [Move] for the shard.
///
/// *Threading*: every thread may call every method.
public final class Owners {
  private final View view;

  /// For each role, the owner of each shard, as the ring names it.
  private final ConcurrentMap<String, @Nullable NodeId[]> byRole;

  /// {@return the owners in a view}
  ///
  /// @param view the view
  public Owners(View view) {
    this(view, new ConcurrentHashMap<>());
  }

  private Owners(View view, ConcurrentMap<String, @Nullable NodeId[]> byRole) {
    this.view = view;
    this.byRole = byRole;
  }

  /// {@return the owners in the next view} If both views have the same members, this is fast,
  /// because the ring names the same owners.
  ///
  /// @param next the next view
  public Owners in(View next) {
    boolean same = next.shards() == view.shards() && next.members().equals(view.members());
    return same ? new Owners(next, byRole) : new Owners(next);
  }

  /// {@return the view}
  public View view() {
    return view;
  }

  /// {@return the group of an actor type; the group of the given role if the view does not contain
  /// the type}
  ///
  /// @param type the name of the type
  /// @param role the role that this node knows for the type; an empty text for none
  public Group group(String type, String role) {
    Group known = view.types().get(type);
    return known == null ? Group.of(role) : known;
  }

  /// {@return the shard of an actor}
  ///
  /// @param hash the hash of its type and name
  public int shard(long hash) {
    return shard(hash, view.shards());
  }

  static int shard(long hash, int shards) {
    return (int) Long.remainderUnsigned(hash, shards);
  }

  /// {@return the node that owns a shard; empty if no member has the role}
  ///
  /// @param group the group of the actor types
  /// @param shard the number of the shard
  public Optional<NodeId> owner(Group group, int shard) {
    Move move = move(group, shard);
    return move == null ? byRing(group.role(), shard) : Optional.of(move.owner());
  }

  /// {@return the move of a shard; null if the shard simply belongs to the node that the ring
  /// names}
  ///
  /// @param group the group of the actor types
  /// @param shard the number of the shard
  public @Nullable Move move(Group group, int shard) {
    Map<Integer, Move> moves = view.moves().get(group);
    return moves == null ? null : moves.get(shard);
  }

  /// {@return the node to which the ring assigns a shard; empty if no member has the role}
  Optional<NodeId> byRing(String role, int shard) {
    return Optional.ofNullable(byRole.computeIfAbsent(role, each -> table(view, each))[shard]);
  }

  private static @Nullable NodeId[] table(View view, String role) {
    Ring ring =
        new Ring(
            view.members().stream()
                .filter(member -> !member.leaving())
                .filter(member -> role.isEmpty() || member.roles().contains(role))
                .toList());
    @Nullable NodeId[] owners = new NodeId[view.shards()];
    long width = Long.divideUnsigned(-1, view.shards());
    for (int shard = 0; shard < owners.length; shard++) {
      owners[shard] = ring.owner(shard * width + width / 2).orElse(null);
    }
    return owners;
  }

  /// {@return for each node, its share of the actors without a role; the sum is 1, or 0 if there
  /// are no members}
  public Map<NodeId, Double> shares() {
    Map<NodeId, Double> shares = new HashMap<>();
    for (int shard = 0; shard < view.shards(); shard++) {
      owner(Group.of(""), shard)
          .ifPresent(id -> shares.merge(id, 1.0 / view.shards(), Double::sum));
    }
    return Map.copyOf(shares);
  }
}
