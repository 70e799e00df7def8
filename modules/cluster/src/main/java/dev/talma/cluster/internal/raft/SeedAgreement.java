package dev.talma.cluster.internal.raft;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.AgreedMember;
import dev.talma.cluster.internal.agreement.Agreement;
import dev.talma.cluster.internal.agreement.AgreementMessage;
import dev.talma.cluster.internal.agreement.AgreementSettings;
import dev.talma.cluster.internal.agreement.ClusterIdentity;
import dev.talma.cluster.internal.agreement.FoundingNodes;
import dev.talma.cluster.internal.agreement.FoundingStatus;
import dev.talma.cluster.internal.agreement.LocalMemberState;
import dev.talma.cluster.internal.agreement.MemberRow;
import dev.talma.cluster.internal.agreement.NodeReport;
import dev.talma.cluster.internal.agreement.View;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.InstallSnapshotRequest;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Agrees on views without a database. Some members, the *voters*, keep the table in a Raft group.
///
/// - Each node sends its renewals to the leader. If that fails, it sends them to all voters, which
///   forward them. So a node that does not vote sends the same few messages in a cluster of any
///   size.
/// - A node without a lease asks all nodes that it reaches for a running cluster. If there is none,
///   [ClusterDiscovery] decides when it creates one.
/// - If two running clusters meet, the nodes of the younger one join the older one.
///
/// A client uses this class with every engine, because it only sends renewals to members.
public final class SeedAgreement implements Agreement {
  /// A node that reaches no voter sends its renewals to at most this many other members.
  private static final int FALLBACK_MEMBERS = 2;

  private final NodeId self;
  private final AgreementSettings agreementSettings;
  private final RandomGenerator random;
  private final Port port;
  private final LocalMemberState local;
  private final ClusterDiscovery discovery;

  /// The nodes with which this node has a session, and whether each of them may join.
  private final Map<NodeId, Boolean> connected = new LinkedHashMap<>();

  /// The clusters that this node has left for another one. It has ended its actors or has given up
  /// its vote in them, so it can only come back as a new member.
  private final Set<ClusterIdentity> formerClusters = new HashSet<>();

  /// For each cluster, the serial number of the last [VoterId] to which a leader has appointed this
  /// node.
  ///
  /// *Invariant*: this node never starts a second replica for an appointment, because that replica
  /// would have forgotten its votes.
  private final Map<ClusterIdentity, Long> lastVoterSerials = new HashMap<>();

  /// The answers to the renewals that this node has written for itself as the leader. [#runRaft]
  /// handles them.
  private final Queue<AgreementMessage.Renewed> ownAnswers = new ArrayDeque<>();

  private @Nullable RaftReplica replica;
  private @Nullable LeaderViewAndVoterUpdater updater;

  /// The writes of a former leadership may never end, so each leadership has a new object.
  private RenewalCoalescer renewalCoalescer = new RenewalCoalescer();

  private long nextRenewal;
  private long nextHello;

  /// When the report last changed; empty if the engine has stored it since then.
  private OptionalLong changedAt;

  /// Whether the leader may have new work.
  private boolean leaderMayHaveWork;

  public SeedAgreement(
      NodeId self,
      NodeReport report,
      AgreementSettings agreementSettings,
      RandomGenerator random,
      Port port,
      long now) {
    this.self = self;
    this.agreementSettings = agreementSettings;
    this.random = random;
    this.port = port;
    this.local = new LocalMemberState(self, report, agreementSettings, port, now);
    this.discovery = new ClusterDiscovery(self, agreementSettings, port, now);
    this.nextRenewal = now;
    this.nextHello = now;
    this.changedAt = OptionalLong.of(now);
  }

  /// Returns whether a node with these seeds always becomes a voter.
  public static boolean needsVote(FoundingNodes seeds) {
    return seeds.hasSelf() && seeds.count() >= 3 && seeds.count() <= VoterSelection.MOST_SEEDS;
  }

  /// {@return the cluster that this node belongs to, or wants to belong to}
  private Optional<ClusterIdentity> identity() {
    return discovery
        .attempt()
        .map(AgreementMessage.Found::identity)
        .or(() -> local.view().map(View::identity));
  }

  private boolean isOwnCluster(ClusterIdentity identity) {
    return identity().equals(Optional.of(identity));
  }

  @Override
  public void updateReport(UnaryOperator<NodeReport> change, long now) {
    if (local.updateReport(change)) {
      changedAt = OptionalLong.of(now);
      renew(now);
      runRaft(now);
    }
  }

  @Override
  public void onConnected(NodeId peer, boolean mayJoin, long now) {
    connected.put(peer, mayJoin);
    port.send(peer, new AgreementMessage.Hello(now, foundingStatus(now)));
    if (!local.hasLease(now) && voterNodes().contains(peer)) {
      renew(now);
      runRaft(now);
    }
  }

  @Override
  public void onDisconnected(NodeId peer, long now) {
    connected.remove(peer);
    discovery.forget(peer);
  }

  @Override
  public boolean reachesEngine(long now) {
    return local.sinceStored(now) < agreementSettings.lease().toNanos() / 2;
  }

  @Override
  public void onTick(long now) {
    boolean isSeed = port.founders().hasSelf();
    if (isSeed != local.report().isSeed()) {
      updateReport(report -> report.withSeed(isSeed), now);
    }
    if (discovery.isAdrift(now)) {
      discovery.due(foundingStatus(now), now).ifPresent(found -> acceptFounding(found, now));
    }
    if (now - nextHello >= 0) {
      sendHellos(now);
    }
    if (now - nextRenewal >= 0) {
      renew(now);
    }
    if (updater != null) {
      updater.tick();
    }
    leaderMayHaveWork = true;
    runRaft(now);
    if (replica != null) {
      replica.flush();
    }
  }

  // --- looking for a cluster

  /// Sends a `Hello` to each connected node that is no member, or to all of them if this node has
  /// no lease. The founder of a new cluster also repeats its invitation.
  private void sendHellos(long now) {
    nextHello = now + agreementSettings.period();
    Optional<View> view = local.view().filter(_ -> local.hasLease(now));
    List<NodeId> recipients =
        connected.keySet().stream()
            .filter(id -> view.filter(v -> v.contains(id)).isEmpty())
            .toList();
    if (!recipients.isEmpty()) {
      AgreementMessage hello = new AgreementMessage.Hello(now, foundingStatus(now));
      recipients.forEach(peer -> port.send(peer, hello));
    }
    discovery.attempt().filter(_ -> !discovery.isAdrift(now)).ifPresent(this::invite);
  }

  /// {@return how this node could take part in creating a cluster}
  private FoundingStatus foundingStatus(long now) {
    NodeReport report = local.report();
    FoundingStatus.State state;
    if (report.capabilities().isClient()) {
      state = FoundingStatus.State.CLIENT;
    } else if (!discovery.isAdrift(now)) {
      state = FoundingStatus.State.SETTLED;
    } else {
      state =
          report.phase() == NodeReport.Phase.STAYS
              ? FoundingStatus.State.ADRIFT
              : FoundingStatus.State.LEAVING;
    }
    boolean votes = replica != null && discovery.attempt().isEmpty();
    return new FoundingStatus(
        new FoundingStatus.Voter(self, Optional.of(report.capabilities().address())),
        state,
        local.view().map(FoundingStatus.Known::of),
        votes,
        local.view().map(view -> knownVoters(view, votes)).orElse(List.of()),
        discovery.attempts());
  }

  /// {@return the voters of a view, and the voters after a change that only the log contains}
  private List<List<FoundingStatus.Voter>> knownVoters(View view, boolean votes) {
    Set<Set<NodeId>> all = new LinkedHashSet<>(List.of(new LinkedHashSet<>(view.voters())));
    if (votes && replica != null && replica.table().view().number() >= view.number()) {
      Set<NodeId> inLog = new LinkedHashSet<>();
      RaftReplica.voterIds(replica.raft().getEffectiveMembers().getVotingMembers())
          .forEach(voterId -> inLog.add(voterId.node()));
      all.add(inLog);
    }
    return all.stream()
        .map(ids ->
            ids.stream()
                .map(id -> new FoundingStatus.Voter(id, view.find(id).map(AgreedMember::address)))
                .toList())
        .toList();
  }

  /// Leaves the current cluster, and starts a Raft replica as one of the first voters of a new
  /// cluster.
  private void acceptFounding(AgreementMessage.Found found, long now) {
    leaveCluster();
    discovery.agreed(found, now);
    invite(found);
    List<VoterId> first = found.voters().stream().map(voter -> VoterId.first(voter.id())).toList();
    replica =
        new RaftReplica(
            VoterId.first(self),
            found.identity(),
            first,
            agreementSettings,
            random,
            port::send,
            now);
    nextRenewal = now;
  }

  /// Asks the other first voters to take part in a new cluster, if this node is its founder.
  private void invite(AgreementMessage.Found found) {
    if (found.identity().founder().equals(self)) {
      found.voters().stream()
          .map(FoundingStatus.Voter::id)
          .filter(id -> !id.equals(self))
          .forEach(id -> port.send(id, found));
    }
  }

  private void leaveCluster() {
    identity().ifPresent(formerClusters::add);
    dropReplica();
  }

  private void dropReplica() {
    replica = null;
    stepDown();
  }

  private void stepDown() {
    updater = null;
    renewalCoalescer = new RenewalCoalescer();
  }

  /// Handles the answer of a running cluster to a `Hello`: follows the view if the cluster is that
  /// of this node, and otherwise may switch to that cluster.
  private void onAlive(AgreementMessage.Alive alive, long now) {
    if (now - alive.time() > agreementSettings.lease().toNanos()) {
      return; // the cluster may have stopped since then
    }
    if (isOwnCluster(alive.identity())) {
      alive.view().ifPresent(view -> follow(view, now));
      discovery.ranAt(alive.time());
      return;
    }
    // The answer omits a view that this node follows, even if it has agreed to a new cluster since.
    Optional<View> other =
        alive
            .view()
            .or(() -> local.view().filter(view -> view.identity().equals(alive.identity())));
    if (other.isPresent() && shouldJoin(other.get(), now)) {
      leaveCluster();
      discovery.joined(now);
      boolean _ = local.follow(other.get(), now);
      renew(now);
    }
  }

  /// Returns whether this node switches to another running cluster. It does so if that cluster is
  /// older, or if this node has no running cluster. A cluster that this node has left must first
  /// have removed this node.
  private boolean shouldJoin(View other, long now) {
    if (formerClusters.contains(other.identity())
        && (other.contains(self) || other.voters().contains(self))) {
      return false;
    }
    return discovery.attempt().isPresent()
        || discovery.isAdrift(now)
        || identity().filter(current -> !other.identity().outranks(current)).isEmpty();
  }

  // --- renewals

  /// Sends the next renewal to the leader, or to all connected voters if the answers are late. The
  /// leader writes its own renewal directly.
  private void renew(long now) {
    boolean isLate = local.sinceStored(now) > agreementSettings.period() * 3 / 2;
    boolean isUrgent = changedAt.isPresent() || (isLate && !discovery.isAdrift(now));
    nextRenewal = now + agreementSettings.period() / (isUrgent ? 4 : 1);
    if (identity().isEmpty()) {
      return;
    }
    var request =
        new AgreementMessage.Renew(now, identity().orElseThrow(), local.renewal(identity()));
    if (replica != null && replica.leads()) {
      store(self, request);
      return;
    }
    List<NodeId> targets = voterNodes().stream().filter(connected::containsKey).toList();
    if (targets.isEmpty()) {
      targets =
          local.view().stream()
              .flatMap(view -> view.members().stream())
              .filter(member -> !member.isClient() && connected.containsKey(member.id()))
              .map(AgreedMember::id)
              .limit(FALLBACK_MEMBERS)
              .toList();
    }
    targets.stream().limit(isLate ? targets.size() : 1).forEach(to -> port.send(to, request));
  }

  /// {@return the voters, the leader first, as far as this node knows them}
  private List<NodeId> voterNodes() {
    Stream<NodeId> voters =
        discovery.attempt().isPresent()
            ? discovery.attempt().orElseThrow().voters().stream().map(FoundingStatus.Voter::id)
            : local.view().stream().flatMap(view -> view.voters().stream());
    return Stream.concat(knownLeader().stream(), voters).distinct().toList();
  }

  private Optional<NodeId> knownLeader() {
    return Optional.ofNullable(replica).flatMap(RaftReplica::leader).map(VoterId::node);
  }

  /// Stores a renewal if this node is the leader, and otherwise forwards it. A renewal is forwarded
  /// only once.
  private void onRenew(NodeId from, AgreementMessage.Renew request) {
    NodeId asker = request.renewal().node();
    boolean isWelcome =
        !asker.equals(from)
            || connected.getOrDefault(asker, false)
            || voterNodes().contains(asker)
            || local.view().filter(view -> view.contains(asker)).isPresent();
    if (!isOwnCluster(request.identity()) || !isWelcome) {
      return;
    }
    if (replica != null && replica.leads()) {
      store(from, request);
    } else if (asker.equals(from)) {
      voterNodes().stream()
          .filter(id -> !id.equals(self) && !id.equals(from))
          .findFirst()
          .ifPresent(to -> port.send(to, request));
    }
  }

  private void store(NodeId from, AgreementMessage.Renew request) {
    RaftReplica current = Objects.requireNonNull(replica);
    if (current.table().awaitsRevocation(request.renewal().node())) {
      return; // on slow links, a further renewal would overtake each revocation
    }
    renewalCoalescer.add(from, request).ifPresent(first -> write(current, renewalCoalescer, first));
  }

  /// Replicates a renewal. After the commit, it answers the senders. It also begins to write the
  /// next waiting renewal of the same node, even after a failure.
  private void write(RaftReplica current, RenewalCoalescer all, RenewalCoalescer.Pending pending) {
    AgreementMessage.Renew request = pending.request();
    MemberRow row = current.table().rows().get(request.renewal().node());
    boolean isChanged = row == null || !row.report().equals(request.renewal().report());
    var _ =
        current
            .write(request.renewal())
            .whenComplete((table, failure) -> {
              all.written(pending).ifPresent(next -> write(current, all, next));
              if (failure == null) {
                leaderMayHaveWork |= isChanged;
                answer(pending, AgreementMessage.Renewed.of(request, table));
              }
            });
  }

  private void answer(RenewalCoalescer.Pending pending, AgreementMessage.Renewed answer) {
    NodeId asker = pending.request().renewal().node();
    for (NodeId sender : pending.senders()) {
      if (sender.equals(self)) {
        ownAnswers.add(answer);
      } else {
        port.send(
            sender, sender.equals(asker) ? answer : new AgreementMessage.Return(asker, answer));
      }
    }
  }

  /// Handles the answer to a renewal of this node: follows the view in it, and then extends the
  /// lease if it was granted.
  private void onRenewed(AgreementMessage.Renewed answer, long now) {
    if (!isOwnCluster(answer.identity())) {
      return;
    }
    answer.view().ifPresent(view -> follow(view, now));
    discovery.ranAt(answer.time());
    local.onRenewalStored(answer.time(), answer.granted());
    if (answer.time() - changedAt.orElse(now) >= 0) {
      changedAt = OptionalLong.empty();
    }
    if (changedAt.isEmpty() && (local.hasLease(now) || !local.isMember())) {
      nextRenewal = answer.time() + agreementSettings.period();
    }
  }

  // --- views

  /// Adopts a newer view of the cluster of this node. Drops the Raft replica if this node is no
  /// longer a voter.
  private void follow(View next, long now) {
    Optional<View> last = local.view().filter(view -> view.identity().equals(next.identity()));
    if (!isOwnCluster(next.identity()) || !local.follow(next, now)) {
      return;
    }
    if (discovery.attempt().isPresent()) {
      discovery.joined(now);
    }
    if (replica != null && isRemovedAsVoter(replica.voterId(), last, next)) {
      dropReplica();
    }
    if (local.isMember() && !local.hasLease(now)) {
      renew(now);
    }
  }

  /// Returns whether the next view shows that the appointment of this node as a voter has ended. A
  /// removed voter may never get the log entry of its removal, so it learns from the views.
  private boolean isRemovedAsVoter(VoterId voterId, Optional<View> last, View next) {
    boolean hasVoted =
        last.filter(view -> view.number() > voterId.view() && view.voters().contains(self))
            .isPresent();
    return next.number() > voterId.view()
        && !next.voters().contains(self)
        && (hasVoted || !voterId.isHeldIn(next));
  }

  // --- Raft

  /// Runs the Raft replica and the [LeaderViewAndVoterUpdater] until they wait for a message or for
  /// a later time.
  private void runRaft(long now) {
    for (RaftReplica current = replica; current != null; current = replica) {
      current.run(now);
      View view = current.table().view();
      Optional<View> last = local.view().filter(known -> known.identity().equals(view.identity()));
      if (view.number() > last.map(View::number).orElse(0L)) {
        if (current.leads()) {
          local.announce(view);
        }
        leaderMayHaveWork = true;
        follow(view, now);
      } else if (!ownAnswers.isEmpty()) {
        onRenewed(ownAnswers.remove(), now);
      } else if (current.isOver()) {
        dropReplica();
      } else if (!runLeaderDuties(current, now)) {
        return;
      }
    }
  }

  /// {@return whether the leader has given Raft something to do}
  private boolean runLeaderDuties(RaftReplica current, long now) {
    if (!current.leads()) {
      stepDown();
      return false;
    }
    if (updater == null) {
      boolean isSuccessor =
          discovery.attempt().filter(AgreementMessage.Found::isSuccessor).isPresent();
      updater =
          new LeaderViewAndVoterUpdater(
              current, agreementSettings, port, connected::containsKey, isSuccessor, now);
      renew(now);
      return true;
    }
    boolean isDue = leaderMayHaveWork || updater.hasFinished();
    leaderMayHaveWork = false;
    return isDue && updater.work(now);
  }

  /// Passes a Raft message to the replica that it is addressed to. If a leader addresses this node
  /// with a newer [VoterId], that is an appointment, and this node first starts a new replica.
  private void onRaftMessage(AgreementMessage.Raft message, long now) {
    if (!isOwnCluster(message.identity()) || local.report().capabilities().isClient()) {
      return;
    }
    RaftFormat.Packet packet = RaftFormat.read(message.identity(), message.bytes());
    VoterId voterId = packet.to();
    boolean isOfLeader =
        packet.message() instanceof AppendEntriesRequest
            || packet.message() instanceof InstallSnapshotRequest;
    if (isOfLeader
        && voterId.node().equals(self)
        && voterId.serial() > lastVoterSerials.getOrDefault(message.identity(), 0L)) {
      lastVoterSerials.put(message.identity(), voterId.serial());
      dropReplica();
      List<VoterId> first = List.of((VoterId) packet.message().getSender());
      replica =
          new RaftReplica(
              voterId, message.identity(), first, agreementSettings, random, port::send, now);
    }
    if (replica != null && replica.voterId().equals(voterId)) {
      replica.run(now);
      replica.received(packet.message());
    }
  }

  // --- messages

  @Override
  public void onMessage(NodeId from, AgreementMessage message, long now) {
    if (isUnauthorized(from, message, now)) {
      return;
    }
    switch (message) {
      case AgreementMessage.Hello hello -> {
        discovery.heard(from, hello.foundingStatus(), now);
        if (!local.report().capabilities().isClient()) {
          local.onHello(from, hello, now);
        }
      }
      case AgreementMessage.Alive alive -> onAlive(alive, now);
      case AgreementMessage.Renew request -> onRenew(from, request);
      case AgreementMessage.Renewed answer -> onRenewed(answer, now);
      case AgreementMessage.Return(NodeId to, AgreementMessage.Renewed answer) ->
          port.send(to, answer);
      case AgreementMessage.Decided(View view) -> follow(view, now);
      case AgreementMessage.Found found -> {
        if (foundingStatus(now).state() != FoundingStatus.State.CLIENT
            && !isOwnCluster(found.identity())
            && !formerClusters.contains(found.identity())
            && discovery.mayAgree(found, now)) {
          acceptFounding(found, now);
        }
      }
      case AgreementMessage.Raft raft -> onRaftMessage(raft, now);
      case AgreementMessage.OtherEngine() when local.isMember() -> port.onForeignPeer(from);
      case AgreementMessage.OtherEngine() ->
          port.onFatalError(
              """
              %s keeps the view of the cluster in a database, but this node has only seeds. Give all \
              nodes withPostgres(…), or make this node a client\
              """
                  .formatted(from));
      case AgreementMessage.Changed() -> {}
    }
    runRaft(now);
  }

  /// Returns whether a message has to be ignored: a node that is neither a member nor a voter
  /// speaks for the engine or for another node, although the engine answers. Without a lease, this
  /// node accepts such a message, because all members that it knows may have been replaced.
  private boolean isUnauthorized(NodeId from, AgreementMessage message, long now) {
    boolean speaksForOthers =
        switch (message) {
          case AgreementMessage.Decided _, AgreementMessage.Renewed _, AgreementMessage.Return _ ->
              true;
          case AgreementMessage.Alive alive -> isOwnCluster(alive.identity());
          case AgreementMessage.Renew passedOn -> !passedOn.renewal().node().equals(from);
          default -> false;
        };
    return speaksForOthers
        && local.hasLease(now)
        && reachesEngine(now)
        && !local.view().orElseThrow().contains(from)
        && !voterNodes().contains(from);
  }
}
