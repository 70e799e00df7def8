package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;

/// Says which node owns each named actor in one view. The names are divided into *shards* by their
/// hash. A shard of a type belongs to the node that the [ConsistentHashRing] of its hosts names,
/// unless the [ShardAllocation] contains a [ShardMove] for the shard.
///
/// *Threading*: every thread may call every method.
public final class ShardOwners {
  private final View view;

  /// For each list of hosts, the owner of each shard, as the ring names it.
  private final ConcurrentMap<List<NodeId>, @Nullable NodeId[]> byHosts = new ConcurrentHashMap<>();

  /// The same arrays for each type, so that a look-up need not compare lists.
  private final ConcurrentMap<String, @Nullable NodeId[]> byType = new ConcurrentHashMap<>();

  public ShardOwners(View view) {
    this.view = view;
  }

  /// {@return the owners in the next view} The result keeps the rings whose hosts have not changed.
  public ShardOwners in(View next) {
    ShardOwners owners = new ShardOwners(next);
    if (next.shards() == view.shards()) {
      for (ShardAllocation each : next.types().values()) {
        @Nullable NodeId[] ring = byHosts.get(each.hosts());
        if (ring != null) {
          owners.byHosts.put(each.hosts(), ring);
        }
      }
    }
    return owners;
  }

  public View view() {
    return view;
  }

  /// {@return the shard of an actor}
  ///
  /// @param hash the hash of its type and name
  public int shard(long hash) {
    return (int) Long.remainderUnsigned(hash, view.shards());
  }

  /// {@return the node that owns a shard of a type; empty if no member can run the type}
  public Optional<NodeId> owner(String type, int shard) {
    ShardAllocation allocation = view.types().get(type);
    if (allocation == null) {
      return Optional.empty();
    }
    ShardMove move = allocation.moves().get(shard);
    return move == null
        ? Optional.ofNullable(byType.computeIfAbsent(type, _ -> ring(allocation.hosts()))[shard])
        : Optional.of(move.owner());
  }

  /// {@return the move of a shard of a type; null if the shard simply belongs to the node that the
  /// ring names}
  public @Nullable ShardMove move(String type, int shard) {
    ShardAllocation allocation = view.types().get(type);
    return allocation == null ? null : allocation.moves().get(shard);
  }

  /// {@return whether each shard belongs to the node that the ring names} Otherwise, some actors
  /// that start now have to move, even if no further member joins or leaves.
  public boolean areFinal() {
    return view.types().values().stream().distinct().allMatch(this::followsRing);
  }

  private boolean followsRing(ShardAllocation allocation) {
    @Nullable NodeId[] ring = ring(allocation.hosts());
    return allocation.moves().entrySet().stream()
        .allMatch(each -> each.getValue().owner().equals(ring[each.getKey()]));
  }

  /// {@return for each shard, the node to which the ring of some members assigns it; nulls if there
  /// are no hosts}
  @Nullable NodeId[] ring(List<NodeId> hosts) {
    return byHosts.computeIfAbsent(
        hosts,
        _ -> {
          ConsistentHashRing ring =
              new ConsistentHashRing(
                  view.members().stream().filter(m -> hosts.contains(m.id())).toList());
          @Nullable NodeId[] owners = new NodeId[view.shards()];
          long width = Long.divideUnsigned(-1, view.shards());
          for (int shard = 0; shard < owners.length; shard++) {
            owners[shard] = ring.owner(shard * width + width / 2).orElse(null);
          }
          return owners;
        });
  }

  /// {@return for each node, its share of the actors of a type that all members can run; the sum is
  /// 1, or 0 if all members leave}
  public Map<NodeId, Double> shares() {
    Map<NodeId, Double> shares = new HashMap<>();
    for (NodeId owner :
        ring(view.members().stream().filter(AgreedMember::serves).map(AgreedMember::id).toList())) {
      if (owner != null) {
        shares.merge(owner, 1.0 / view.shards(), Double::sum);
      }
    }
    return Map.copyOf(shares);
  }
}
