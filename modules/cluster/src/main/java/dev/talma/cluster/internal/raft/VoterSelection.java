package dev.talma.cluster.internal.raft;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.AgreedMember;
import dev.talma.cluster.internal.agreement.MembershipTable;
import dev.talma.cluster.internal.agreement.NodeReport;
import dev.talma.cluster.internal.agreement.View;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Decides which members vote, and the next change from the present voters to these members.
final class VoterSelection {
  /// With 5 voters, two of them may fail at the same time.
  private static final int MOST = 5;

  /// More voters make each renewal slower, and rarely help.
  static final int MOST_SEEDS = 7;

  /// One change of the Raft group.
  sealed interface VoterChange {
    /// Adds a node as a learner, without a vote, so that it gets the log.
    record Appoint(NodeId node) implements VoterChange {}

    /// Gives a learner its vote, if it has the log.
    record Promote(VoterId voterId) implements VoterChange {}

    record Remove(VoterId voterId) implements VoterChange {}

    /// Makes another voter the leader, which then removes the present leader.
    record HandOver(VoterId voterId) implements VoterChange {}
  }

  private VoterSelection() {}

  /// {@return the members that should vote}
  ///
  /// A majority of the seeds can create a cluster. So the seeds vote, if there are three or more:
  /// then a running cluster always needs one of the nodes that a new cluster would need. If only
  /// two of three or more seeds are members, and no other node, both vote, for the same reason.
  ///
  /// Otherwise, the number of voters is odd, and seeds come first. So a cluster outlives its seed.
  ///
  /// @param present the present voters, the leader first; they stay as far as possible
  /// @param isReached whether the leader has a session with a node
  /// @param seeds the number of seeds in the settings
  static List<NodeId> wanted(
      MembershipTable table, List<NodeId> present, Predicate<NodeId> isReached, int seeds) {
    List<NodeId> able =
        Stream.of(NodeReport.Phase.values())
            .map(phase -> members(table, phase))
            .map(all ->
                all.stream().filter(id -> present.contains(id) || isReached.test(id)).toList())
            .filter(all -> !all.isEmpty())
            .findFirst()
            .orElse(present);
    Predicate<NodeId> isSeed =
        id ->
            Optional.ofNullable(table.rows().get(id)).filter(r -> r.report().isSeed()).isPresent();
    int seedMembers = (int) able.stream().filter(isSeed).count();
    int count;
    if (seedMembers >= 3) {
      count = Math.min(seedMembers, MOST_SEEDS);
    } else if (seedMembers == 2 && able.size() == 2 && seeds >= 3) {
      count = 2;
    } else {
      count = Math.min(MOST, able.size() - 1 + able.size() % 2);
    }
    return able.stream()
        .sorted(
            Comparator.comparing((NodeId id) -> !isSeed.test(id))
                .thenComparingInt(
                    id -> present.contains(id) ? present.indexOf(id) : present.size()))
        .limit(count)
        .toList();
  }

  private static List<NodeId> members(MembershipTable table, NodeReport.Phase phase) {
    return table.view().members().stream()
        .filter(member -> !member.isClient())
        .map(AgreedMember::id)
        .filter(id ->
            Optional.ofNullable(table.rows().get(id))
                .filter(row -> row.report().phase() == phase)
                .isPresent())
        .toList();
  }

  /// {@return the next change; empty if the voters are right, or if a change is not safe now}
  ///
  /// Dead voters go first, and all other changes wait until each voter is heard. Otherwise, a
  /// change could cost the quorum.
  ///
  /// @param voterIds all members of the Raft group, with and without a vote
  /// @param isHeard whether a node has renewed lately
  static Optional<VoterChange> next(
      VoterId leader,
      List<VoterId> voterIds,
      List<VoterId> voting,
      List<NodeId> wanted,
      View view,
      Predicate<NodeId> isHeard) {
    List<VoterId> others = voterIds.stream().filter(voterId -> !voterId.equals(leader)).toList();
    Predicate<VoterId> isSilent = voterId -> !isHeard.test(voterId.node());
    Predicate<VoterId> isLost = voterId -> !voterId.isHeldIn(view);
    Predicate<VoterId> isUnwanted = voterId -> !wanted.contains(voterId.node());
    Predicate<VoterId> learns = voterId -> !voting.contains(voterId);
    Optional<VoterChange> dead = remove(others, isLost.and(isSilent.or(learns)));
    if (dead.isPresent() || others.stream().anyMatch(isSilent.and(learns.negate()))) {
      return dead;
    }
    return remove(others, isLost.or(learns.and(isUnwanted)))
        .or(() -> others.stream().filter(learns).findFirst().map(VoterChange.Promote::new))
        .or(() ->
            wanted.stream()
                .filter(id -> voterIds.stream().noneMatch(voterId -> voterId.node().equals(id)))
                .filter(isHeard)
                .findFirst()
                .map(VoterChange.Appoint::new))
        .or(() ->
            others.stream()
                .filter(voterId -> isUnwanted.or(isLost).test(leader) && !isUnwanted.test(voterId))
                .findFirst()
                .map(VoterChange.HandOver::new))
        .or(() -> wanted.contains(leader.node()) ? remove(others, isUnwanted) : Optional.empty());
  }

  private static Optional<VoterChange> remove(List<VoterId> voterIds, Predicate<VoterId> which) {
    return voterIds.stream().filter(which).findFirst().map(VoterChange.Remove::new);
  }
}
