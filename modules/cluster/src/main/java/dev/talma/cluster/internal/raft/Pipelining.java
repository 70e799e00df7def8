package dev.talma.cluster.internal.raft;

import io.microraft.RaftEndpoint;
import io.microraft.impl.RaftNodeImpl;
import io.microraft.impl.state.FollowerState;
import io.microraft.impl.state.LeaderState;
import io.microraft.impl.state.RaftState;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.InstallSnapshotRequest;
import io.microraft.model.message.InstallSnapshotResponse;
import io.microraft.model.message.RaftMessage;
import java.util.HashMap;
import java.util.Map;

/// Saves round trips of a leader, which cost the leases on slow links.
///
/// MicroRaft sends no entries to a follower while it waits for an answer, and a new leader first
/// probes without entries. It also searches the log of a new replica backwards, one entry in each
/// round trip. Raft lets a leader send any part of its log at any time, so the shortcuts here are
/// safe.
final class Pipelining {
  static final int BATCH = 50;

  /// For each follower, the last entry that this leader has sent.
  private final Map<RaftEndpoint, Long> sent = new HashMap<>();

  /// For each follower, the number of the last offer of a snapshot.
  private final Map<RaftEndpoint, Long> offers = new HashMap<>();

  /// Called for each message that leaves.
  void sends(RaftEndpoint to, RaftMessage message) {
    if (message instanceof AppendEntriesRequest request && !request.getLogEntries().isEmpty()) {
      sent.merge(to, request.getLogEntries().getLast().getIndex(), Math::max);
    } else if (message instanceof InstallSnapshotRequest offer) {
      offers.put(to, offer.getFlowControlSequenceNumber());
    }
  }

  /// Sends the entries that MicroRaft holds back.
  void flush(RaftNodeImpl raft) {
    RaftState state = raft.state();
    LeaderState leader = state.leaderState();
    if (leader == null) {
      sent.clear();
      offers.clear();
      return;
    }
    sent.keySet().retainAll(state.remoteMembers());
    offers.keySet().retainAll(state.remoteMembers());
    long last = state.log().lastLogOrSnapshotIndex();
    for (RaftEndpoint voterId : state.remoteMembers()) {
      FollowerState follower = leader.getFollowerState(voterId);
      long next = follower.nextIndex();
      if (!state.isVotingMember(voterId) && follower.matchIndex() == 0 && next > 1) {
        follower.nextIndex(1); // a new replica has an empty log
        follower.resetRequestBackoff();
        raft.sendAppendEntriesRequest(voterId);
      } else if (last > sent.getOrDefault(voterId, 0L)
          && next <= last
          && last - next < BATCH
          && state.log().containsLogEntry(next - 1)) {
        raft.send(voterId, entries(raft, next, last));
      }
    }
  }

  /// Asks a follower to take over now. MicroRaft would first wait until its last entry is
  /// committed. The follower refuses if it lacks this entry, and MicroRaft then asks again.
  void handOver(RaftNodeImpl raft, RaftEndpoint to) {
    RaftState state = raft.state();
    if (state.leaderState() != null && state.leadershipTransferState() != null) {
      flush(raft);
      raft.send(
          to,
          raft.getModelFactory()
              .createTriggerLeaderElectionRequestBuilder()
              .setGroupId(raft.getGroupId())
              .setSender(raft.getLocalEndpoint())
              .setTerm(state.term())
              .setLastLogTerm(state.log().lastLogOrSnapshotTerm())
              .setLastLogIndex(state.log().lastLogOrSnapshotIndex())
              .build());
    }
  }

  /// {@return a request for a snapshot, as if it answered the leader's last offer} MicroRaft
  /// ignores an answer to an earlier offer. If it repeats its offer within a round trip, no answer
  /// would ever count.
  RaftMessage current(RaftNodeImpl raft, InstallSnapshotResponse answer) {
    Long offer = offers.get(answer.getSender());
    return offer == null
        ? answer
        : raft.getModelFactory()
            .createInstallSnapshotResponseBuilder()
            .setGroupId(answer.getGroupId())
            .setSender(answer.getSender())
            .setTerm(answer.getTerm())
            .setSnapshotIndex(answer.getSnapshotIndex())
            .setRequestedSnapshotChunkIndex(answer.getRequestedSnapshotChunkIndex())
            .setQuerySequenceNumber(answer.getQuerySequenceNumber())
            .setFlowControlSequenceNumber(offer)
            .build();
  }

  private static RaftMessage entries(RaftNodeImpl raft, long first, long last) {
    RaftState state = raft.state();
    return raft.getModelFactory()
        .createAppendEntriesRequestBuilder()
        .setGroupId(raft.getGroupId())
        .setSender(raft.getLocalEndpoint())
        .setTerm(state.term())
        .setPreviousLogIndex(first - 1)
        .setPreviousLogTerm(state.log().getLogEntry(first - 1).getTerm())
        .setCommitIndex(state.commitIndex())
        .setLogEntries(state.log().getLogEntriesBetween(first, last))
        .build();
  }
}
