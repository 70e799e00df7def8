package dev.talma.cluster.internal.raft;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.Agreement;
import dev.talma.cluster.internal.agreement.AgreementSettings;
import dev.talma.cluster.internal.agreement.MembershipTable;
import dev.talma.cluster.internal.agreement.TableCommand;
import dev.talma.cluster.internal.agreement.View;
import io.microraft.MembershipChangeMode;
import io.microraft.Ordered;
import io.microraft.RaftNode;
import io.microraft.report.RaftGroupMembers;
import io.microraft.report.RaftNodeReport;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// What the leader of the Raft group does besides replicating: it plans the views, and changes the
/// voters. It has only one write of its own under way at a time.
final class LeaderViewAndVoterUpdater {
  private final RaftReplica replica;
  private final Agreement.Port port;
  private final Predicate<NodeId> isReached;
  private final long lease;

  /// Whether leases of a former cluster may be valid when this cluster is created.
  private final boolean isSuccessor;

  /// When this leader first saw a row of each of the first voters; empty before that.
  private OptionalLong completeSince = OptionalLong.empty();

  private boolean isWriting;
  private boolean isChanging;
  private long lastRun;

  // After a failure, the leader waits for the next tick.
  private boolean mayWrite = true;
  private boolean mayChange = true;

  /// Whether a write or a change has ended since the last call of [#work].
  private boolean hasFinished = true;

  LeaderViewAndVoterUpdater(
      RaftReplica replica,
      AgreementSettings agreementSettings,
      Agreement.Port port,
      Predicate<NodeId> isReached,
      boolean isSuccessor,
      long now) {
    this.replica = replica;
    this.port = port;
    this.isReached = isReached;
    this.lease = agreementSettings.lease().toNanos();
    this.isSuccessor = isSuccessor;
    this.lastRun = now - lease;
  }

  void tick() {
    mayWrite = true;
    mayChange = true;
  }

  boolean hasFinished() {
    return hasFinished;
  }

  /// Begins the next write, if one is needed. {@return whether it has begun one}
  boolean work(long now) {
    if (now - lastRun > lease / 3) { // this leader is new, or its process has stood still
      replica.planner().ignoreSilenceUntil(now - lease / 2);
    }
    lastRun = now;
    hasFinished = false;
    if (isWriting || !mayWrite || !mayBegin(now)) {
      return false;
    }
    RaftGroupMembers group = replica.raft().getCommittedMembers();
    List<VoterId> voting = RaftReplica.voterIds(group.getVotingMembers());
    NodeId self = replica.voterId().node();
    List<NodeId> voters =
        voting.stream()
            .map(VoterId::node)
            .sorted(
                Comparator.comparing((NodeId id) -> !id.equals(self))
                    .thenComparing(NodeId::toString))
            .toList();
    List<TableCommand> commands = replica.planner().plan(_ -> true, voters, now, port.wallClock());
    if (!commands.isEmpty()) {
      isWriting = true;
      var _ =
          CompletableFuture.allOf(
                  commands.stream().map(replica::write).toArray(CompletableFuture[]::new))
              .whenComplete((_, failure) -> written(failure));
      return true;
    }
    // The view names the voters first. A node learns from it that it is no voter any more.
    View view = replica.table().view();
    if (isChanging || !mayChange || view.number() == 0 || !view.voters().equals(voters)) {
      return false;
    }
    Optional<VoterSelection.VoterChange> voterChange =
        VoterSelection.next(
            replica.voterId(),
            RaftReplica.voterIds(group.getMembers()),
            voting,
            VoterSelection.wanted(replica.table(), voters, isReached, port.founders().count()),
            view,
            node -> replica.planner().age(node, now) < lease / 3);
    voterChange.ifPresent(next -> change(next, group.getLogIndex(), view.number()));
    return voterChange.isPresent();
  }

  private void written(@Nullable Throwable failure) {
    isWriting = false;
    mayWrite = failure == null;
    hasFinished = true;
  }

  /// The first view waits until each of the first voters has started its replica. From then on,
  /// none of them votes in a former cluster, or creates another one. If there was a former cluster,
  /// all of them have to stay for a lease. By then, the leases of that cluster have ended.
  private boolean mayBegin(long now) {
    MembershipTable table = replica.table();
    if (table.view().number() > 0) {
      return true;
    }
    if (!table.rows().keySet().containsAll(table.view().voters())) {
      return false;
    }
    completeSince = OptionalLong.of(completeSince.orElse(now));
    long waited = now - completeSince.getAsLong();
    return !isSuccessor
        || table.view().voters().stream()
            .allMatch(node -> waited - replica.planner().age(node, now) >= lease);
  }

  private void change(VoterSelection.VoterChange voterChange, long index, long view) {
    RaftNode raft = replica.raft();
    CompletableFuture<?> change =
        switch (voterChange) {
          case VoterSelection.VoterChange.Appoint(NodeId node) -> {
            long serial = ((long) raft.getTerm().getTerm() << Integer.SIZE) + index;
            yield raft.changeMembership(
                new VoterId(node, view, serial), MembershipChangeMode.ADD_LEARNER, index);
          }
          case VoterSelection.VoterChange.Promote(VoterId voterId) ->
              raft.getReport().thenCompose(report -> promote(voterId, report.getResult(), index));
          case VoterSelection.VoterChange.Remove(VoterId voterId) ->
              raft.changeMembership(voterId, MembershipChangeMode.REMOVE_MEMBER, index);
          case VoterSelection.VoterChange.HandOver(VoterId voterId) -> replica.handOver(voterId);
        };
    isChanging = true;
    var _ =
        change.whenComplete((_, failure) -> {
          isChanging = false;
          mayChange = failure == null;
          hasFinished = true;
        });
  }

  private CompletableFuture<Ordered<RaftGroupMembers>> promote(
      VoterId voterId, RaftNodeReport report, long index) {
    return report.getLog().getFollowerMatchIndices().getOrDefault(voterId, 0L) < index
        ? CompletableFuture.failedFuture(new IllegalStateException(voterId + " lacks the log"))
        : replica
            .raft()
            .changeMembership(voterId, MembershipChangeMode.ADD_OR_PROMOTE_TO_FOLLOWER, index);
  }
}
