package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.ClusterView;
import dev.talma.cluster.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The numbered list of members that all nodes follow. The engine stores only one view with each
/// number.
///
/// @param identity identifies the cluster
/// @param number grows by one with each view; the first view of a new cluster has the number 0, and
///   contains voters, but no members
/// @param voters the members of the Raft group, its leader first; empty for PostgreSQL
/// @param members the members, in the order in which they have joined
/// @param shards into how many shards the names of actors are divided; never changes
/// @param types where the actors of each type live
/// @param leases the named leases that nodes have
/// @param lastToken the highest fencing token so far
public record View(
    ClusterIdentity identity,
    long number,
    List<NodeId> voters,
    List<AgreedMember> members,
    int shards,
    Map<String, ShardAllocation> types,
    Map<String, LeaseGrant> leases,
    long lastToken) {
  /// So many voters keep their quorum if one of them is lost.
  public static final int ROBUST_VOTERS = 3;

  /// Refuses null, and copies the collections.
  public View {
    Objects.requireNonNull(identity, "origin");
    voters = List.copyOf(voters);
    members = List.copyOf(members);
    types = Map.copyOf(types);
    leases = Map.copyOf(leases);
  }

  /// {@return the view of a cluster that is being created} The fencing tokens begin with the time
  /// at which the cluster was created. So they are higher than the tokens of a former cluster.
  ///
  /// @param identity identifies the cluster
  /// @param voters the founders
  /// @param shards into how many shards the names of actors are divided
  public static View founding(ClusterIdentity identity, List<NodeId> voters, int shards) {
    return new View(identity, 0, voters, List.of(), shards, Map.of(), Map.of(), identity.founded());
  }

  /// {@return whether the loss of one member can still end the quorum, although there are enough
  /// members} New members get their votes one after the other, after they have joined. With a
  /// database, and in a development cluster, no member votes, so no vote is missing.
  public boolean lacksVoters() {
    long voting = voters.stream().filter(this::contains).count();
    return voting > 0
        && voting < ROBUST_VOTERS
        && members.stream().filter(AgreedMember::serves).count() >= ROBUST_VOTERS;
  }

  /// {@return a member; empty if the node is no member}
  ///
  /// @param id the identity of the node
  public Optional<AgreedMember> find(NodeId id) {
    for (AgreedMember member : members) {
      if (member.id().equals(id)) {
        return Optional.of(member);
      }
    }
    return Optional.empty();
  }

  /// {@return whether a node is a member}
  ///
  /// @param id the identity of the node
  public boolean contains(NodeId id) {
    return find(id).isPresent();
  }

  /// {@return whether a node has been a member without a break since an earlier view} A node that
  /// was removed by mistake may have joined again meanwhile.
  ///
  /// @param former an earlier view
  /// @param id the identity of the node
  public boolean keeps(View former, NodeId id) {
    Optional<Long> before = former.find(id).map(AgreedMember::since);
    return identity.equals(former.identity)
        && before.isPresent()
        && before.equals(find(id).map(AgreedMember::since));
  }

  /// {@return whether this view has the same members, types and moves as another view} Then each
  /// named actor has the same owner in both views.
  ///
  /// @param other the other view
  public boolean hasSamePlaces(View other) {
    return identity.equals(other.identity)
        && members.equals(other.members)
        && types.equals(other.types);
  }

  /// {@return whether a leaving node votes, and can still hand its vote to a member that stays} On
  /// slow links, the handover itself can interrupt the lease. So a connection with a quorum
  /// suffices.
  ///
  /// @param isConnected whether the leaving node has a session with another node
  public boolean awaitsVoteOf(NodeId leaving, Predicate<NodeId> isConnected, boolean hasLease) {
    return voters.contains(leaving)
        && members.stream().anyMatch(each -> each.serves() && !each.id().equals(leaving))
        && (hasLease
            || 2 * voters.stream().filter(isConnected.or(leaving::equals)).count() > voters.size());
  }

  /// {@return the moves of all types; a move occurs once for each of its shards}
  public Stream<ShardMove> moves() {
    return types.values().stream().distinct().flatMap(each -> each.moves().values().stream());
  }

  /// {@return this view for programs}
  public ClusterView shown() {
    Map<String, ClusterView.Holder> holders = new HashMap<>();
    leases.forEach(
        (name, grant) -> holders.put(name, new ClusterView.Holder(grant.holder(), grant.token())));
    Map<Map.Entry<NodeId, NodeId>, Integer> moving = new HashMap<>();
    moves()
        .forEach(move ->
            move.from()
                .ifPresent(from -> moving.merge(Map.entry(from, move.owner()), 1, Integer::sum)));
    long allocations = types.values().stream().filter(a -> !a.moves().isEmpty()).distinct().count();
    double all = (double) shards * Math.max(1, allocations);
    return new ClusterView(
        number,
        voters,
        holders,
        moving.entrySet().stream()
            .map(each ->
                new ClusterView.Move(
                    each.getKey().getKey(), each.getKey().getValue(), each.getValue() / all))
            .toList());
  }
}
