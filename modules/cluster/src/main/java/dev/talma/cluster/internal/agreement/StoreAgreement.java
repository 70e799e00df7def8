package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Agrees on views through a [ViewStore], which every node calls by itself. So no majority is
/// needed, and any one node can continue alone.
///
/// - Each call renews the lease of this node, and reads the whole table.
/// - The first member that [can plan][ViewPlanner#canPlan] writes the next view. If it does not,
///   the others do, each a period later.
/// - A node joins when a member has reached it at its address. If all members are lost, it admits
///   itself.
/// - Messages only save time: a node tells the planner of a new report, and the planner tells the
///   members of a new view.
/// - A client has no store. A member forwards its renewals.
///
/// *Invariant*: a node follows only the views that it has read from the store itself, because the
/// sender of a message may use a copy of the database (see [CopiedDatabaseDetector]).
public final class StoreAgreement implements Agreement {
  /// The greatest number of periods that a member waits for the members before it to plan.
  private static final int MAX_RANK = 4;

  /// For so many leases after its start, a node that is the only member counts as a newcomer.
  private static final int NEWCOMER_LEASES = 3;

  private final NodeId self;
  private final AgreementSettings agreementSettings;
  private final Calls store;
  private final Port port;
  private final LocalMemberState local;
  private final CopiedDatabaseDetector copiedDatabaseDetector;
  private final long started;
  private final long startedOnWallClock;

  /// The nodes that have a session with this node, and may join.
  private final Set<NodeId> joinablePeers = new HashSet<>();

  /// The renewals of clients for the next call.
  private final Map<NodeId, AgreementMessage.Renew> clientRenewals = new LinkedHashMap<>();

  private @Nullable ViewPlanner planner;
  private @Nullable Call call;
  private List<TableCommand> planned = List.of();
  private Optional<NodeReport> storedReport = Optional.empty();

  /// Since when the table has needed a change; empty if it is up to date.
  private OptionalLong outdatedSince = OptionalLong.empty();

  private long nextCall;
  private long lastNotIsolatedAt;
  private boolean isUrgent;
  private boolean hasFailed;
  private boolean hasEnded;

  /// Calls the store asynchronously.
  public interface Calls {
    /// Begins a call of [ViewStore#apply]. Later, the implementation calls [#onCallSucceeded] or
    /// [#onCallFailed].
    void begin(List<TableCommand> commands);
  }

  /// A call of the store that is in flight. There is at most one, apart from that of [#finish].
  ///
  /// @param known the view that this node followed when the call began
  private record Call(
      long asked,
      Optional<View> known,
      List<TableCommand> planned,
      TableCommand.Renew renewal,
      List<AgreementMessage.Renew> clientRenewals) {}

  public StoreAgreement(
      NodeId self,
      NodeReport report,
      AgreementSettings agreementSettings,
      Calls store,
      Port port,
      long now) {
    this.self = self;
    this.agreementSettings = agreementSettings;
    this.store = store;
    this.port = port;
    this.local = new LocalMemberState(self, report, agreementSettings, port, now);
    this.nextCall = now;
    this.copiedDatabaseDetector = new CopiedDatabaseDetector(self, agreementSettings, port, now);
    this.started = now;
    this.startedOnWallClock = port.wallClock();
  }

  @Override
  public void updateReport(UnaryOperator<NodeReport> change, long now) {
    if (local.updateReport(change)) {
      callSoon(now);
    }
  }

  @Override
  public void onConnected(NodeId peer, boolean mayJoin, long now) {
    copiedDatabaseDetector.connected(peer);
    if (mayJoin
        && joinablePeers.add(peer)
        && local.view().filter(v -> !v.contains(peer)).isPresent()) {
      callSoon(now);
    }
  }

  @Override
  public void onDisconnected(NodeId peer, long now) {
    joinablePeers.remove(peer);
    copiedDatabaseDetector.disconnected(peer);
    nextCall = now; // the peer may have left, or may have removed this node
  }

  @Override
  public boolean reachesEngine(long now) {
    return local.sinceStored(now) < agreementSettings.lease().toNanos() / 2;
  }

  @Override
  public Set<NodeId> unconfirmed() {
    ViewPlanner current = planner;
    return current == null || local.isMember()
        ? Set.of()
        : local.view().stream()
            .flatMap(view -> view.members().stream())
            .map(AgreedMember::id)
            .filter(id -> !current.hasRenewed(id))
            .collect(Collectors.toSet());
  }

  @Override
  public void onTick(long now) {
    if (now - nextCall >= 0) {
      call(now);
    }
  }

  // --- calls

  /// Calls the store without waiting for the period: at once, or after the call in flight. After a
  /// failure, the call waits for [#onTick].
  private void callSoon(long now) {
    isUrgent = true;
    if (!hasFailed) {
      call(now);
    }
  }

  /// Sends the planned commands and the renewals to the store, unless a call is in flight, or the
  /// agreement has ended.
  private void call(long now) {
    if (call != null || hasEnded) {
      return;
    }
    Call next =
        new Call(
            now,
            local.view(),
            planned,
            local.renewal(Optional.empty()),
            List.copyOf(clientRenewals.values()));
    List<TableCommand> commands = new ArrayList<>(planned);
    if (!isIsolatedClient(now)) {
      commands.add(next.renewal);
    }
    next.clientRenewals.forEach(each -> commands.add(each.renewal()));
    call = next;
    planned = List.of();
    clientRenewals.clear();
    isUrgent = false;
    nextCall = now + agreementSettings.period();
    store.begin(commands);
  }

  /// Returns whether this node is a client that has reached no member for a lease. Such a client
  /// lets its lease expire, because each move would wait for it.
  private boolean isIsolatedClient(long now) {
    boolean reachesMember =
        local.view().stream()
            .flatMap(view -> view.members().stream())
            .anyMatch(m -> !m.isClient() && joinablePeers.contains(m.id()));
    if (reachesMember || !local.isMember() || !local.report().capabilities().isClient()) {
      lastNotIsolatedAt = now;
    }
    return now - lastNotIsolatedAt > agreementSettings.lease().toNanos();
  }

  /// Stops the agreement. If this node has left the cluster, and the store does not know it yet,
  /// this method begins a last call. So the next node need not wait for a lease, even if this node
  /// was the last member.
  public void finish() {
    boolean isChanged = !storedReport.equals(Optional.of(local.report()));
    if (!hasEnded && isChanged && local.report().phase() == NodeReport.Phase.HAS_LEFT) {
      store.begin(List.of(local.renewal(Optional.empty())));
    }
    hasEnded = true;
  }

  /// Records that the call in flight has failed. Until a call succeeds again, only [#onTick] begins
  /// further calls.
  public void onCallFailed() {
    call = null;
    hasFailed = true;
  }

  /// Handles the table that the call in flight has read: follows its view, extends the lease if the
  /// renewal was granted, answers the clients, and plans the next commands.
  public void onCallSucceeded(MembershipTable table, long now) {
    Call done = call;
    call = null;
    View view = table.view();
    if (done == null || hasEnded || endIfRolledBack(done.known, view, now)) {
      return;
    }
    ViewPlanner current = updatePlanner(table, now);
    if (done.planned.contains(new TableCommand.Replace(view))) {
      // A node that was no member may have a copy, and nodes of the last release would follow it.
      if (local.isMember()) {
        local.announce(view);
      }
    } else if (done.known.filter(known -> known.number() < view.number()).isPresent()) {
      outdatedSince = OptionalLong.empty(); // another member plans
    }
    if (local.follow(view, now) && done.renewal.report().isMember() && !local.isMember()) {
      isUrgent = true; // to join again
    }
    local.onRenewalStored(done.asked, table.grants(done.renewal));
    done.clientRenewals.forEach(
        each -> port.send(each.renewal().node(), AgreementMessage.Renewed.of(each, table)));
    copiedDatabaseDetector.onTable(table, current, done.asked, now);
    plan(current, table, done.renewal.report(), now);
    if (isUrgent || !planned.isEmpty()) {
      call(now);
    }
  }

  /// Ends the membership of this node if the stored view is neither the known view nor a later view
  /// of the same cluster, as after the restore of a backup. {@return whether that is so}
  private boolean endIfRolledBack(Optional<View> known, View stored, long now) {
    if (known.isEmpty()
        || (known.get().identity().equals(stored.identity())
            && known.get().number() < stored.number())
        || known.get().equals(stored)) {
      return false;
    }
    end(
        """
        The database has gone back from the view %d of the cluster to the view %d. Probably a backup \
        or a standby that lagged behind has replaced it, so two nodes could own one actor or lock. \
        Start this node again, and use synchronous replication\
        """
            .formatted(known.get().number(), stored.number()),
        now);
    return true;
  }

  /// Ends the membership of this node.
  ///
  /// @param why the reason, and what to do
  public void end(String why, long now) {
    if (!hasEnded) {
      hasEnded = true;
      local.endLease(now);
      port.onFatalError(why);
    }
  }

  /// Gives a table to the planner, which is created at the first call. After a possible outage, the
  /// other members get a grace period. {@return the planner}
  private ViewPlanner updatePlanner(MembershipTable table, long now) {
    // A starting node cannot know whether an outage has just ended.
    boolean wasAway = planner == null || hasFailed || !reachesEngine(now);
    ViewPlanner current =
        planner == null ? new ViewPlanner(agreementSettings, table, now) : planner;
    if (wasAway) {
      current.ignoreSilenceUntil(now); // the other members need time to renew, too
      Predicate<AgreedMember> lives =
          local.isMember() ? member -> !current.isReported(member.id()) : this::isResponsive;
      current.beginGracePeriod(
          lives.and(member -> !copiedDatabaseDetector.contains(member.id())), now);
    }
    current.onTable(table, now);
    planner = current;
    hasFailed = false;
    return current;
  }

  /// Returns whether a member answers this node. The table cannot tell that to a node that is no
  /// member, because all reports in it may be old.
  private boolean isResponsive(AgreedMember member) {
    return !member.isClient()
        && copiedDatabaseDetector.isConnected(member.id())
        && !local.report().suspects().containsKey(member.id());
  }

  // --- planning

  /// Plans the commands for the next call. A member that is not the first planner tells that
  /// planner of a changed report, and plans only if the table remains outdated.
  ///
  /// @param stored the report of this node that the last call has stored
  private void plan(ViewPlanner current, MembershipTable table, NodeReport stored, long now) {
    List<AgreedMember> members = table.view().members();
    List<NodeId> planners =
        members.stream().filter(m -> current.canPlan(m, now)).map(AgreedMember::id).toList();
    int rank = planners.isEmpty() ? 0 : planners.indexOf(self);
    if (rank != 0 && !storedReport.equals(Optional.of(stored))) {
      port.send(planners.getFirst(), new AgreementMessage.Changed());
    }
    storedReport = Optional.of(stored);
    boolean admits =
        table.view().contains(self)
            || members.stream().allMatch(m -> m.isClient() || current.isLost(m, now));
    List<TableCommand> needed =
        rank < 0
            ? List.of()
            : current.plan(
                id -> admits && (id.equals(self) || mayJoin(id, table)),
                table.view().voters(),
                now,
                port.wallClock());
    if (needed.isEmpty()) {
      outdatedSince = OptionalLong.empty();
      return;
    }
    outdatedSince = OptionalLong.of(outdatedSince.orElse(now));
    if (now - outdatedSince.getAsLong() >= Math.min(rank, MAX_RANK) * agreementSettings.period()) {
      planned = needed;
    }
  }

  private boolean mayJoin(NodeId node, MembershipTable table) {
    NodeCapabilities capabilities =
        Objects.requireNonNull(table.rows().get(node)).report().capabilities();
    return joinablePeers.contains(node)
        && (capabilities.isClient() || port.hasReached(node, capabilities.address()));
  }

  // --- messages

  @Override
  public void onMessage(NodeId from, AgreementMessage message, long now) {
    switch (message) {
      case AgreementMessage.Changed() -> callSoon(now);
      case AgreementMessage.Decided(View view) when isOwnCluster(view.identity()) ->
          onDecided(from, view, now);
      case AgreementMessage.Alive alive when isOwnCluster(alive.identity()) ->
          copiedDatabaseDetector.hasLease(from, alive.time(), now);
      case AgreementMessage.Hello hello -> onHello(from, hello, now);
      case AgreementMessage.Renew renew
          when isOwnCluster(renew.identity()) && isOfClient(from, renew) -> {
        clientRenewals.put(from, renew);
        callSoon(now);
      }
      default -> {}
    }
  }

  private boolean isOwnCluster(ClusterIdentity identity) {
    return !hasEnded && local.view().filter(view -> view.identity().equals(identity)).isPresent();
  }

  private static boolean isOfClient(NodeId from, AgreementMessage.Renew renew) {
    return renew.renewal().node().equals(from)
        && renew.renewal().report().capabilities().isClient();
  }

  /// Reads the store soon if a peer announces a newer view. The announced view itself is not
  /// trusted.
  private void onDecided(NodeId from, View view, long now) {
    copiedDatabaseDetector.claimsRow(from, now);
    if (view.number() > local.view().orElseThrow().number()) {
      callSoon(now);
    }
  }

  /// Handles a `Hello`. A client, or a peer that inquires about the lease, gets an answer if this
  /// node has a lease. Any other sender has only seeds. If it belongs to no running cluster, it is
  /// told that this cluster uses a database. Otherwise, this node ends its membership if it is a
  /// newcomer, and reports a foreign peer if it is not.
  private void onHello(NodeId from, AgreementMessage.Hello hello, long now) {
    FoundingStatus foundingStatus = hello.foundingStatus();
    if (foundingStatus.isInquiry()) {
      copiedDatabaseDetector.claimsRow(from, now);
    }
    if (foundingStatus.state() == FoundingStatus.State.CLIENT) {
      local.onHello(from, hello, now);
    } else if (foundingStatus.state() != FoundingStatus.State.SETTLED
        || foundingStatus.known().isEmpty()) {
      port.send(from, new AgreementMessage.OtherEngine());
    } else if (!isNewcomer(foundingStatus.known().orElseThrow().identity(), now)) {
      port.onForeignPeer(from);
    } else {
      end(
          """
          This node keeps the view of its cluster in a database, but %s belongs to a cluster of the \
          same name that has only seeds. To change the engine, stop all nodes, then start the new \
          ones\
          """
              .formatted(from),
          now);
    }
  }

  /// Returns whether this node has just been started beside a running cluster. The first node with
  /// a database admits itself before any peer can tell it of that cluster.
  private boolean isNewcomer(ClusterIdentity running, long now) {
    return running.founded() <= startedOnWallClock
        && now - started < NEWCOMER_LEASES * agreementSettings.lease().toNanos()
        && (!local.isMember() || local.view().orElseThrow().members().size() == 1);
  }
}
