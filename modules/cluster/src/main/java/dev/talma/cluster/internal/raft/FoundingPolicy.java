package dev.talma.cluster.internal.raft;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.AgreementSettings;
import dev.talma.cluster.internal.agreement.FoundingNodes;
import dev.talma.cluster.internal.agreement.FoundingStatus;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides whether a group of nodes may create (bootstrap) a cluster together, and how long the
/// nodes wait before that.
///
/// *Invariant*: the group contains a majority of the seeds, or a majority of the former voters. So
/// no other nodes can create a cluster at the same time.
///
/// Besides, the former cluster must be unable to continue without the group. A restarted node
/// counts as the former voter with its name or address.
///
/// The exception is a majority of the seeds that has restarted. Nodes keep their votes only in
/// memory, so a restarted node does not know whether the former cluster has replaced it by other
/// voters. If these nodes reach no member of that cluster, two clusters can run until they meet.
final class FoundingPolicy {
  /// The result of [#decide].
  sealed interface Decision {
    /// The nodes are too few, or a peer has recently heard of a cluster that runs or is being
    /// created.
    record No() implements Decision {}

    /// The nodes are a majority of the seeds, but the former cluster can run without them.
    ///
    /// @param absent the names of its voters that are not among the nodes
    record Wait(List<String> absent) implements Decision {}

    /// The nodes may create a cluster, if they remain connected for a time.
    ///
    /// @param voters the nodes, in the order in which they try to become the founder
    /// @param waitNanos how long they wait for other nodes, in nanoseconds
    /// @param isSuccessor whether they know of a former cluster
    /// @param absent the names of the former voters, if these can run without the nodes
    record Yes(
        List<FoundingStatus.Voter> voters, long waitNanos, boolean isSuccessor, List<String> absent)
        implements Decision {}
  }

  /// Restarted seeds wait this many leases for a cluster that can run without them.
  private static final int DOUBTFUL_LEASES = 3;

  /// Voters that have their quorum wait this many leases for an election. A new cluster would end
  /// the actors in memory.
  private static final int ELECTION_LEASES = 10;

  private static final Comparator<FoundingStatus.Known> AGE =
      Comparator.comparingLong((FoundingStatus.Known known) -> known.identity().founded())
          .thenComparing(known -> known.identity().founder().toString())
          .thenComparingLong(FoundingStatus.Known::number);

  private FoundingPolicy() {}

  /// {@return whether this node and its peers may create a cluster}
  ///
  /// @param self this node, in the state [FoundingStatus.State#ADRIFT]: it has not heard of a
  ///   running cluster recently
  /// @param peers the nodes with which this node has a session
  static Decision decide(
      FoundingStatus self,
      List<FoundingStatus> peers,
      FoundingNodes founders,
      AgreementSettings agreementSettings) {
    if (peers.stream().anyMatch(peer -> peer.state() == FoundingStatus.State.SETTLED)) {
      return new Decision.No();
    }
    Map<String, FoundingStatus> byName = new TreeMap<>(Map.of(self.self().id().name(), self));
    peers.stream()
        .filter(peer -> peer.state() == FoundingStatus.State.ADRIFT)
        .forEach(peer -> byName.putIfAbsent(peer.self().id().name(), peer));
    Collection<FoundingStatus> adrift = byName.values();
    Predicate<FoundingStatus> isSeed =
        node ->
            node.equals(self) ? founders.hasSelf() : founders.reached().contains(node.self().id());

    Optional<FoundingStatus.Known> last = adrift.stream().flatMap(n -> n.known().stream()).max(AGE);
    List<List<FoundingStatus.Voter>> former =
        adrift.stream()
            .filter(n -> n.known().equals(last))
            .flatMap(n -> n.voters().stream())
            .toList();
    List<List<FoundingStatus.Voter>> rivals =
        Stream.concat(former.stream(), adrift.stream().flatMap(n -> n.attempts().stream()))
            .toList();
    List<FoundingStatus.Voter> voters =
        adrift.stream()
            .filter(
                node -> node.equals(self) || isSeed.test(node) || representsAnyVoter(node, rivals))
            .sorted(Comparator.comparing(node -> !isSeed.test(node)))
            .map(FoundingStatus::self)
            .toList();

    long lease = agreementSettings.lease().toNanos();
    long seeds = adrift.stream().filter(isSeed).count();
    boolean hasSeeds = 2 * seeds > founders.count();
    boolean hasVoters = !former.isEmpty() && former.stream().allMatch(v -> isMajority(voters, v));
    if (rivals.isEmpty() && hasSeeds) {
      // A seed that is missing may belong to a former cluster, whose leases have to end first.
      long waitNanos = seeds >= founders.count() ? agreementSettings.listening().toNanos() : lease;
      return new Decision.Yes(voters, waitNanos, false, List.of());
    }
    if (rivals.stream().allMatch(rival -> blocksQuorum(voters, rival))) {
      Set<NodeId> stillVoting =
          adrift.stream()
              .filter(FoundingStatus::votes)
              .map(n -> n.self().id())
              .collect(Collectors.toSet());
      boolean mayRecover =
          former.stream()
              .anyMatch(v ->
                  2 * v.stream().filter(one -> stillVoting.contains(one.id())).count() > v.size());
      return hasSeeds || hasVoters
          ? new Decision.Yes(voters, lease * (mayRecover ? ELECTION_LEASES : 1), true, List.of())
          : new Decision.No();
    }
    List<String> absent =
        rivals.stream()
            .flatMap(List::stream)
            .filter(voter -> voters.stream().noneMatch(node -> node.standsFor(voter)))
            .map(voter -> voter.id().name())
            .distinct()
            .toList();
    if (2 * adrift.stream().filter(isSeed.and(FoundingStatus::isFresh)).count()
        > founders.count()) {
      return new Decision.Yes(voters, DOUBTFUL_LEASES * lease, true, absent);
    }
    return hasSeeds ? new Decision.Wait(absent) : new Decision.No();
  }

  private static boolean representsAnyVoter(
      FoundingStatus node, List<List<FoundingStatus.Voter>> lists) {
    return lists.stream().flatMap(List::stream).anyMatch(node.self()::standsFor);
  }

  /// {@return how many of the voters are among the nodes, or have been replaced by one of them}
  private static long countRepresented(
      List<FoundingStatus.Voter> nodes, List<FoundingStatus.Voter> voters) {
    return voters.stream()
        .filter(voter -> nodes.stream().anyMatch(n -> n.standsFor(voter)))
        .count();
  }

  /// Returns whether the nodes represent a majority of the voters.
  private static boolean isMajority(
      List<FoundingStatus.Voter> nodes, List<FoundingStatus.Voter> voters) {
    return 2 * countRepresented(nodes, voters) > voters.size();
  }

  /// Returns whether a Raft group of the voters has no quorum for a commit without the nodes. With
  /// four or six voters, a leader of MicroRaft needs only half of them to commit.
  static boolean blocksQuorum(List<FoundingStatus.Voter> nodes, List<FoundingStatus.Voter> voters) {
    int quorum = voters.size() == 2 ? 2 : (voters.size() + 1) / 2;
    return voters.size() - countRepresented(nodes, voters) < quorum;
  }
}
