package dev.talma.cluster.internal.raft;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.AgreementMessage;
import dev.talma.cluster.internal.agreement.AgreementSettings;
import dev.talma.cluster.internal.agreement.ClusterIdentity;
import dev.talma.cluster.internal.agreement.MembershipTable;
import dev.talma.cluster.internal.agreement.TableCommand;
import dev.talma.cluster.internal.agreement.View;
import dev.talma.cluster.internal.agreement.ViewPlanner;
import io.microraft.Ordered;
import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.RaftNodeStatus;
import io.microraft.impl.RaftNodeImpl;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.InstallSnapshotResponse;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.PreVoteResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.TriggerLeaderElectionRequest;
import io.microraft.model.message.VoteRequest;
import io.microraft.statemachine.StateMachine;
import io.microraft.transport.Transport;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// The Raft node of one [VoterId], with its copy of the [MembershipTable].
///
/// In parts of a lease, the leader sends a heartbeat each 1/30, the others elect a new leader after
/// 1/3 without one, and an election is repeated after about 1/6.
final class RaftReplica {
  private static final RaftConfig CONFIG =
      RaftConfig.newBuilder()
          .setLeaderHeartbeatPeriodSecs(1)
          .setLeaderHeartbeatTimeoutSecs(RaftScheduler.LEASE_SECONDS / 3)
          .setLeaderElectionTimeoutMillis(RaftScheduler.ELECTION_MILLIS)
          // A new voter gets the log since the last snapshot, so it stays short.
          .setCommitCountToTakeSnapshot(100)
          .setMaxPendingLogEntryCount(1000)
          .setAppendEntriesRequestBatchSize(Pipelining.BATCH)
          .setTransferSnapshotsFromFollowersEnabled(false)
          .setRaftNodeReportPublishPeriodSecs(Integer.MAX_VALUE / 1000)
          .build();

  /// The first voters leave the first election to the founder for so many leases. On slow links,
  /// rivals would split the votes again and again. The first view needs the founder in any case.
  private static final int FOUNDER_LEASES = 2;

  private final VoterId voterId;
  private final ClusterIdentity identity;
  private final BiConsumer<NodeId, AgreementMessage.Raft> network;
  private final RaftScheduler scheduler;
  private final RaftNode raft;
  private final ViewPlanner planner;
  private final Pipelining pipelining = new Pipelining();
  private final long modesty;

  /// Until this time, this node does not ask for votes. So the founder wins the first election, and
  /// the chosen voter wins that of a handover.
  private long modestUntil;

  private MembershipTable table;
  private long now;

  /// @param first the first voters. A later voter needs only one id here, which is not its own: it
  ///   learns the voters from the log
  RaftReplica(
      VoterId voterId,
      ClusterIdentity identity,
      List<VoterId> first,
      AgreementSettings agreementSettings,
      RandomGenerator random,
      BiConsumer<NodeId, AgreementMessage.Raft> network,
      long now) {
    this.voterId = voterId;
    this.identity = identity;
    this.network = network;
    this.now = now;
    this.modesty = agreementSettings.lease().toNanos() / 3;
    long deference =
        voterId.serial() == 0 ? FOUNDER_LEASES * agreementSettings.lease().toNanos() : modesty;
    this.modestUntil = identity.founder().equals(voterId.node()) ? now : now + deference;
    this.scheduler = new RaftScheduler(agreementSettings.lease(), random, now);
    List<NodeId> voters = first.stream().map(VoterId::node).toList();
    this.table =
        new MembershipTable(View.founding(identity, voters, agreementSettings.shards()), Map.of());
    this.planner = new ViewPlanner(agreementSettings, table, now);
    this.raft =
        RaftNode.newBuilder()
            .setGroupId(identity)
            .setLocalEndpoint(voterId)
            .setInitialGroupMembers(List.copyOf(first))
            .setConfig(CONFIG)
            .setExecutor(scheduler)
            .setClock(scheduler)
            .setRandom(new Random(random.nextLong()))
            .setTransport(new ToOthers())
            .setStateMachine(new Copy())
            .build();
    var _ = raft.start();
  }

  VoterId voterId() {
    return voterId;
  }

  /// {@return the table after the last command that this node knows to be committed}
  MembershipTable table() {
    return table;
  }

  ViewPlanner planner() {
    return planner;
  }

  RaftNode raft() {
    return raft;
  }

  /// Returns whether the group has removed this replica.
  boolean isOver() {
    return raft.getStatus() == RaftNodeStatus.TERMINATED;
  }

  Optional<VoterId> leader() {
    return isOver()
        ? Optional.empty()
        : Optional.ofNullable((VoterId) raft.getTerm().getLeaderEndpoint());
  }

  boolean leads() {
    return leader().equals(Optional.of(voterId));
  }

  static List<VoterId> voterIds(Collection<RaftEndpoint> endpoints) {
    return endpoints.stream().map(VoterId.class::cast).toList();
  }

  /// Lets Raft handle all that is due.
  void run(long present) {
    now = present;
    scheduler.run(present);
  }

  /// See [Pipelining#flush]. Called at each tick.
  void flush() {
    if (!isOver()) {
      pipelining.flush((RaftNodeImpl) raft);
    }
  }

  /// Makes another voter the leader.
  CompletableFuture<?> handOver(VoterId to) {
    modestUntil = now + 2 * modesty;
    CompletableFuture<?> done = raft.transferLeadership(to);
    scheduler.submit(() -> pipelining.handOver((RaftNodeImpl) raft, to));
    return done;
  }

  /// Replicates a command. The result is the table after the command.
  CompletableFuture<MembershipTable> write(TableCommand command) {
    return raft.<MembershipTable>replicate(command).thenApply(Ordered::getResult);
  }

  void received(RaftMessage message) {
    if (isOver()) {
      return;
    }
    // MicroRaft 0.9 ignores the higher term in a refused pre-vote. If the voter with the longest
    // log
    // has a lower term than another voter, neither of them would ever win.
    if (message instanceof PreVoteResponse answer
        && !answer.isGranted()
        && answer.getTerm() > raft.getTerm().getTerm() + 1
        && leader().isEmpty()) {
      ((RaftNodeImpl) raft).toFollower(answer.getTerm());
    }
    if (message instanceof TriggerLeaderElectionRequest) {
      scheduler.expectNoRival();
    } else if (message instanceof VoteRequest request && !request.isSticky()) {
      modestUntil = now + 2 * modesty;
    } else if (message instanceof AppendEntriesRequest
        && voterId.serial() == 0
        && table.view().number() == 0) {
      modestUntil = now; // the first election is over
    }
    raft.handle(
        message instanceof InstallSnapshotResponse wish
            ? pipelining.current((RaftNodeImpl) raft, wish)
            : message);
  }

  private final class ToOthers implements Transport {
    @Override
    public void send(RaftEndpoint endpoint, RaftMessage message) {
      VoterId to = (VoterId) endpoint;
      pipelining.sends(to, message);
      boolean isEarly = message instanceof PreVoteRequest && now - modestUntil < 0;
      if (!isEarly && !to.node().equals(voterId.node())) {
        byte[] bytes = RaftFormat.bytes(new RaftFormat.Packet(to, message));
        network.accept(to.node(), new AgreementMessage.Raft(identity, bytes));
      }
    }

    @Override
    public boolean isReachable(RaftEndpoint endpoint) {
      return true; // only the transfer of snapshots between followers asks this
    }
  }

  private final class Copy implements StateMachine {
    @Override
    public Object runOperation(long index, Object operation) {
      if (operation instanceof TableCommand command) {
        replace(table.after(command));
      }
      return table;
    }

    private void replace(MembershipTable next) {
      table = next;
      planner.onTable(next, now);
    }

    @Override
    public void takeSnapshot(long index, Consumer<Object> chunks) {
      chunks.accept(table);
    }

    @Override
    public void installSnapshot(long index, List<Object> chunks) {
      replace((MembershipTable) chunks.getFirst());
    }

    @Override
    public Object getNewTermOperation() {
      return RaftFormat.NEW_TERM;
    }
  }
}
