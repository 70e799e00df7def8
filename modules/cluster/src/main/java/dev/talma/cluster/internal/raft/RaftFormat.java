package dev.talma.cluster.internal.raft;

import dev.talma.cluster.internal.agreement.AgreementDecoder;
import dev.talma.cluster.internal.agreement.AgreementEncoder;
import dev.talma.cluster.internal.agreement.ClusterIdentity;
import dev.talma.cluster.internal.agreement.MembershipTable;
import dev.talma.cluster.internal.agreement.TableCommand;
import io.microraft.MembershipChangeMode;
import io.microraft.RaftEndpoint;
import io.microraft.model.RaftModelFactory;
import io.microraft.model.groupop.UpdateRaftGroupMembersOp;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.InstallSnapshotRequest;
import io.microraft.model.message.InstallSnapshotResponse;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.PreVoteResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.TriggerLeaderElectionRequest;
import io.microraft.model.message.VoteRequest;
import io.microraft.model.message.VoteResponse;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// Converts the messages of MicroRaft to bytes and back.
final class RaftFormat {
  /// The operation with which a new leader begins its term.
  static final Object NEW_TERM = "new term";

  private static final RaftModelFactory MODELS = new DefaultRaftModelFactory();

  /// The index of a mode is its code, which must never change.
  private static final List<MembershipChangeMode> MODES =
      List.of(
          MembershipChangeMode.ADD_LEARNER,
          MembershipChangeMode.ADD_OR_PROMOTE_TO_FOLLOWER,
          MembershipChangeMode.REMOVE_MEMBER);

  /// A message for the replica with a [VoterId].
  record Packet(VoterId to, RaftMessage message) {}

  private RaftFormat() {}

  static byte[] bytes(Packet packet) {
    AgreementEncoder out = new AgreementEncoder();
    voterId(packet.to, out);
    voterId(packet.message.getSender(), out).number(packet.message.getTerm());
    switch (packet.message) {
      case AppendEntriesRequest it ->
          out.kind(1)
              .number(it.getPreviousLogTerm())
              .number(it.getPreviousLogIndex())
              .number(it.getCommitIndex())
              .all(it.getLogEntries(), (LogEntry entry) -> entry(entry, out))
              .number(it.getQuerySequenceNumber())
              .number(it.getFlowControlSequenceNumber());
      case AppendEntriesSuccessResponse it ->
          out.kind(2)
              .number(it.getLastLogIndex())
              .number(it.getQuerySequenceNumber())
              .number(it.getFlowControlSequenceNumber());
      case AppendEntriesFailureResponse it ->
          out.kind(3)
              .number(it.getExpectedNextIndex())
              .number(it.getQuerySequenceNumber())
              .number(it.getFlowControlSequenceNumber());
      case InstallSnapshotRequest it -> {
        out.kind(4)
            .flag(it.isSenderLeader())
            .number(it.getSnapshotTerm())
            .number(it.getSnapshotIndex())
            .number(it.getTotalSnapshotChunkCount())
            .optional(Optional.ofNullable(it.getSnapshotChunk()), chunk -> chunk(chunk, out));
        group(it.getGroupMembersView(), voterIds(it.getSnapshottedMembers(), out))
            .number(it.getQuerySequenceNumber())
            .number(it.getFlowControlSequenceNumber());
      }
      case InstallSnapshotResponse it ->
          out.kind(5)
              .number(it.getSnapshotIndex())
              .number(it.getRequestedSnapshotChunkIndex())
              .number(it.getQuerySequenceNumber())
              .number(it.getFlowControlSequenceNumber());
      case PreVoteRequest it ->
          out.kind(6).number(it.getLastLogTerm()).number(it.getLastLogIndex());
      case PreVoteResponse it -> out.kind(7).flag(it.isGranted());
      case VoteRequest it ->
          out.kind(8).number(it.getLastLogTerm()).number(it.getLastLogIndex()).flag(it.isSticky());
      case VoteResponse it -> out.kind(9).flag(it.isGranted());
      case TriggerLeaderElectionRequest it ->
          out.kind(10).number(it.getLastLogTerm()).number(it.getLastLogIndex());
      default -> throw new IllegalArgumentException("Unknown message of Raft: " + packet.message);
    }
    return out.toBytes();
  }

  /// @throws MalformedException if the bytes are malformed
  static Packet read(ClusterIdentity group, byte[] bytes) {
    return AgreementDecoder.read(
        bytes, in -> new Packet(voterId(in), message(group, voterId(in), small(in), in)));
  }

  private static RaftMessage message(
      ClusterIdentity group, VoterId sender, int term, AgreementDecoder in) {
    int kind = in.kind();
    return switch (kind) {
      case 1 ->
          MODELS
              .createAppendEntriesRequestBuilder()
              .setGroupId(group)
              .setSender(sender)
              .setTerm(term)
              .setPreviousLogTerm(small(in))
              .setPreviousLogIndex(in.number())
              .setCommitIndex(in.number())
              .setLogEntries(in.all(() -> entry(in)))
              .setQuerySequenceNumber(in.number())
              .setFlowControlSequenceNumber(in.number())
              .build();
      case 2 ->
          MODELS
              .createAppendEntriesSuccessResponseBuilder()
              .setGroupId(group)
              .setSender(sender)
              .setTerm(term)
              .setLastLogIndex(in.number())
              .setQuerySequenceNumber(in.number())
              .setFlowControlSequenceNumber(in.number())
              .build();
      case 3 ->
          MODELS
              .createAppendEntriesFailureResponseBuilder()
              .setGroupId(group)
              .setSender(sender)
              .setTerm(term)
              .setExpectedNextIndex(in.number())
              .setQuerySequenceNumber(in.number())
              .setFlowControlSequenceNumber(in.number())
              .build();
      case 4 ->
          MODELS
              .createInstallSnapshotRequestBuilder()
              .setGroupId(group)
              .setSender(sender)
              .setTerm(term)
              .setSenderLeader(in.flag())
              .setSnapshotTerm(small(in))
              .setSnapshotIndex(in.number())
              .setTotalSnapshotChunkCount(small(in))
              .setSnapshotChunk(in.optional(() -> chunk(in)).orElse(null))
              .setSnapshottedMembers(voterIds(in))
              .setGroupMembersView(group(in))
              .setQuerySequenceNumber(in.number())
              .setFlowControlSequenceNumber(in.number())
              .build();
      case 5 ->
          MODELS
              .createInstallSnapshotResponseBuilder()
              .setGroupId(group)
              .setSender(sender)
              .setTerm(term)
              .setSnapshotIndex(in.number())
              .setRequestedSnapshotChunkIndex(small(in))
              .setQuerySequenceNumber(in.number())
              .setFlowControlSequenceNumber(in.number())
              .build();
      case 6 ->
          MODELS
              .createPreVoteRequestBuilder()
              .setGroupId(group)
              .setSender(sender)
              .setTerm(term)
              .setLastLogTerm(small(in))
              .setLastLogIndex(in.number())
              .build();
      case 7 ->
          MODELS
              .createPreVoteResponseBuilder()
              .setGroupId(group)
              .setSender(sender)
              .setTerm(term)
              .setGranted(in.flag())
              .build();
      case 8 ->
          MODELS
              .createVoteRequestBuilder()
              .setGroupId(group)
              .setSender(sender)
              .setTerm(term)
              .setLastLogTerm(small(in))
              .setLastLogIndex(in.number())
              .setSticky(in.flag())
              .build();
      case 9 ->
          MODELS
              .createVoteResponseBuilder()
              .setGroupId(group)
              .setSender(sender)
              .setTerm(term)
              .setGranted(in.flag())
              .build();
      case 10 ->
          MODELS
              .createTriggerLeaderElectionRequestBuilder()
              .setGroupId(group)
              .setSender(sender)
              .setTerm(term)
              .setLastLogTerm(small(in))
              .setLastLogIndex(in.number())
              .build();
      default -> throw AgreementDecoder.unknown("message of Raft", kind);
    };
  }

  private static int small(AgreementDecoder in) {
    return in.upTo(Integer.MAX_VALUE);
  }

  // --- voter ids

  private static AgreementEncoder voterId(RaftEndpoint endpoint, AgreementEncoder out) {
    VoterId voterId = (VoterId) endpoint;
    return out.node(voterId.node()).number(voterId.view()).number(voterId.serial());
  }

  private static VoterId voterId(AgreementDecoder in) {
    return new VoterId(in.node(), in.number(), in.number());
  }

  private static AgreementEncoder voterIds(
      Collection<RaftEndpoint> voterIds, AgreementEncoder out) {
    return out.all(voterIds, (RaftEndpoint each) -> voterId(each, out));
  }

  private static List<RaftEndpoint> voterIds(AgreementDecoder in) {
    return in.all(() -> voterId(in));
  }

  private static AgreementEncoder group(RaftGroupMembersView group, AgreementEncoder out) {
    voterIds(group.getMembers(), out.number(group.getLogIndex()));
    return voterIds(group.getVotingMembers(), out);
  }

  private static RaftGroupMembersView group(AgreementDecoder in) {
    return MODELS
        .createRaftGroupMembersViewBuilder()
        .setLogIndex(in.number())
        .setMembers(voterIds(in))
        .setVotingMembers(voterIds(in))
        .build();
  }

  // --- the log

  private static void entry(LogEntry entry, AgreementEncoder out) {
    out.number(entry.getIndex()).number(entry.getTerm());
    switch (entry.getOperation()) {
      case TableCommand command -> out.kind(1).command(command);
      case UpdateRaftGroupMembersOp change -> {
        voterIds(change.getMembers(), out.kind(2));
        voterIds(change.getVotingMembers(), out);
        voterId(change.getEndpoint(), out).number(MODES.indexOf(change.getMode()));
      }
      default -> out.kind(3);
    }
  }

  private static LogEntry entry(AgreementDecoder in) {
    return MODELS
        .createLogEntryBuilder()
        .setIndex(in.number())
        .setTerm(small(in))
        .setOperation(operation(in))
        .build();
  }

  private static Object operation(AgreementDecoder in) {
    int kind = in.kind();
    return switch (kind) {
      case 1 -> in.command();
      case 2 ->
          MODELS
              .createUpdateRaftGroupMembersOpBuilder()
              .setMembers(voterIds(in))
              .setVotingMembers(voterIds(in))
              .setEndpoint(voterId(in))
              .setMode(MODES.get(in.upTo(MODES.size() - 1)))
              .build();
      case 3 -> NEW_TERM;
      default -> throw AgreementDecoder.unknown("operation of Raft", kind);
    };
  }

  /// A snapshot has one chunk, with the whole table.
  private static void chunk(SnapshotChunk chunk, AgreementEncoder out) {
    out.number(chunk.getIndex())
        .number(chunk.getTerm())
        .table((MembershipTable) chunk.getOperation());
    group(chunk.getGroupMembersView(), out);
  }

  private static SnapshotChunk chunk(AgreementDecoder in) {
    return MODELS
        .createSnapshotChunkBuilder()
        .setIndex(in.number())
        .setTerm(small(in))
        .setOperation(in.table())
        .setGroupMembersView(group(in))
        .setSnapshotChunkIndex(0)
        .setSnapshotChunkCount(1)
        .build();
  }
}
