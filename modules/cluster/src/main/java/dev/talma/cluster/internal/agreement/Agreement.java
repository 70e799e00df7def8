package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The part of a node that agrees with the other nodes on a [View].
///
/// - Every node regularly asks the voters to renew its lease, and reports its own state to them.
/// - The voters also propose views. A new view is necessary, for example, when a node wants to join
///   or leave, or when a member has not renewed its lease. Then the first voter proposes the next
///   view. If the first voter does nothing for 250 ms, or does not succeed, the second voter
///   proposes the next view, and so on.
/// - A node without a view asks all nodes that it reaches for their view. If none of them has a
///   view, a majority of the [Founders] creates a new cluster.
///
/// A lost message does no harm, because every node regularly sends its state again.
///
/// *Threading*: only one thread at a time may call the methods.
public final class Agreement {
  /// A node renews its lease this many times in the length of a lease.
  private static final int RENEWALS = 6;

  /// For a member, its own lease ends earlier than for the voters. The difference is an eighth of
  /// the length of a lease. So the clocks of the nodes may run at slightly different speeds.
  private static final int MARGIN = 8;

  private static final long MILLI = 1_000_000;
  private static final long ROUND = 500 * MILLI;
  private static final int PROPOSERS = 3;

  private final NodeId self;
  private final Voting voting;
  private final RandomGenerator random;
  private final Port port;
  private final Voter voter;
  private final long lease;

  /// When this node began to wait for a cluster. The wait begins at the start of this node. It
  /// begins again each time when this node hears of a cluster that it can join.
  private long waitsSince;

  private Report report;
  private Founders founders = new Founders(0, false, Set.of());
  private final Set<NodeId> connected = new LinkedHashSet<>();

  /// The last reports of other nodes and of this node, each with the time at which it arrived.
  private final Map<NodeId, Heard> heard = new HashMap<>();

  /// The nodes that wait for leases.
  private final LeaseQueue queue = new LeaseQueue();

  /// For each voter: the time at which this node sent the last renewal request that the voter has
  /// granted.
  private final Map<NodeId, Long> granted = new HashMap<>();

  /// For each voter: the members that have not renewed their lease with this voter in time.
  private final Map<NodeId, Set<NodeId>> silent = new HashMap<>();

  /// For each cluster that this node has left for another cluster: the number of the last view that
  /// this node followed there. This node must not follow that view again, because this node has
  /// forgotten its votes.
  private final Map<Origin, Long> former = new LinkedHashMap<>();

  /// Since when there have been enough nodes to create a cluster; empty if there are too few now.
  private Optional<Long> possibleSince = Optional.empty();

  /// The end of this node's lease.
  private long valid;

  private long nextReport;
  private long lastTick;
  private long highest;

  /// When this node noticed that the present view is not right; empty if the view is right.
  private Optional<Long> wrongSince = Optional.empty();

  private long retryAt;

  /// How long an attempt may take. If an attempt takes longer, this time is doubled for the next
  /// attempt, because messages may be slow.
  private long round = ROUND;

  private @Nullable Attempt attempt;
  private final Queue<Letter> toSelf = new ArrayDeque<>();
  private boolean delivering;

  /// Carries out the decisions of an agreement.
  public interface Port {
    /// Sends a message. The message may be lost.
    ///
    /// @param to a node, or the witness
    /// @param message the message
    void send(NodeId to, Message message);

    /// Called when this node follows another view. If the view does not contain this node, the
    /// named actors of this node have to stop.
    ///
    /// @param view the view
    void follow(View view);

    /// Called when the lease of this node was renewed.
    ///
    /// @param until the end of the lease, in nanoseconds on the clock of the node
    void renewed(long until);

    /// {@return the present time in milliseconds since 1970}
    long wallClock();
  }

  private record Heard(Report report, boolean free, long at) {}

  private record Letter(NodeId from, Message message) {}

  /// An attempt to decide the next view.
  private static final class Attempt {
    final Ballot ballot;
    final View base;
    final long begun;
    final Map<NodeId, Message.Promise> promises = new HashMap<>();
    final Set<NodeId> accepted = new HashSet<>();
    @Nullable View next;

    Attempt(Ballot ballot, View base, long begun) {
      this.ballot = ballot;
      this.base = base;
      this.begun = begun;
    }
  }

  /// Creates the agreement of a node that has just started.
  ///
  /// @param self the identity of the node
  /// @param report what the node says about itself
  /// @param voting the settings
  /// @param random the source of random delays
  /// @param port carries out the decisions
  /// @param now the present time, in nanoseconds
  public Agreement(
      NodeId self, Report report, Voting voting, RandomGenerator random, Port port, long now) {
    this.self = Objects.requireNonNull(self, "self");
    this.report = Objects.requireNonNull(report, "report");
    this.voting = Objects.requireNonNull(voting, "voting");
    this.random = Objects.requireNonNull(random, "random");
    this.port = Objects.requireNonNull(port, "port");
    this.lease = voting.lease().toNanos();
    this.voter = new Voter(self, lease);
    this.waitsSince = now;
    this.valid = now;
    this.nextReport = now;
    this.lastTick = now;
  }

  // --- what the node says

  /// Changes what this node says about itself.
  ///
  /// @param change makes the new report from the present report
  /// @param now the present time, in nanoseconds
  public void say(UnaryOperator<Report> change, long now) {
    Report changed = change.apply(report);
    if (!changed.equals(report)) {
      report = changed;
      reportNow(now);
      propose(now);
      deliver(now);
    }
  }

  /// Sets the nodes that can create a cluster.
  ///
  /// @param those the nodes
  public void found(Founders those) {
    founders = those;
  }

  /// Called when there is a connection with another node.
  ///
  /// @param peer the other node
  /// @param now the present time, in nanoseconds
  public void connected(NodeId peer, long now) {
    connected.add(peer);
    if (isHealthy(now)) {
      view()
          .filter(known -> !known.contains(peer))
          .ifPresent(known -> send(peer, new Message.Decided(known, true)));
    } else {
      renew(peer, now);
    }
    deliver(now);
  }

  /// Called when there is no connection with another node any more.
  ///
  /// @param peer the other node
  public void disconnected(NodeId peer) {
    connected.remove(peer);
    if (view().filter(known -> known.contains(peer)).isEmpty()) {
      heard.remove(peer);
    }
  }

  /// {@return the view that this node follows; empty if it has none yet}
  public Optional<View> view() {
    return voter.view();
  }

  /// Returns whether this node is a member with a valid lease.
  private boolean isHealthy(long now) {
    return isMember() && valid - now > 0;
  }

  /// Returns whether this node is a member, but its lease ended more than the length of a lease
  /// ago. Such a node joins any other living cluster.
  private boolean isStuck(long now) {
    return isMember() && now - valid > lease;
  }

  private boolean isMember() {
    return view().filter(known -> known.contains(self)).isPresent();
  }

  // --- time

  /// Called regularly, several times in the length of a lease.
  ///
  /// @param now the present time, in nanoseconds
  public void tick(long now) {
    if (now - lastTick > lease / RENEWALS * 2) {
      voter.stoodStill(now);
    }
    lastTick = now;
    if (now - nextReport >= 0) {
      reportNow(now);
    }
    if (!isHealthy(now)) {
      found(now);
    }
    propose(now);
    deliver(now);
  }

  private void reportNow(long now) {
    nextReport = now + lease / RENEWALS;
    Set<NodeId> all = new LinkedHashSet<>();
    view()
        .ifPresent(
            known -> {
              all.addAll(known.voters());
              all.addAll(proposers(known));
            });
    if (!isHealthy(now)) {
      all.addAll(connected);
    }
    all.add(self);
    all.forEach(to -> renew(to, now));
    deliver(now);
  }

  private void renew(NodeId to, long now) {
    Optional<Message.Known> known =
        isHealthy(now) || isMember() ? view().map(Message.Known::of) : Optional.empty();
    send(to, new Message.Renew(now, report, known));
  }

  /// {@return the nodes that may propose a view, in the order in which they propose}
  private List<NodeId> proposers(View view) {
    List<NodeId> voters =
        view.voters().stream().filter(id -> !voting.witness().equals(Optional.of(id))).toList();
    if (!voters.isEmpty()) {
      return voters;
    }
    if (view.number() == 0) {
      return List.of(self); // each node can create a cluster whose only voter is the witness
    }
    return view.members().stream()
        .sorted(Comparator.comparing(AgreedMember::leaving))
        .limit(PROPOSERS)
        .map(AgreedMember::id)
        .toList();
  }

  // --- founding

  /// Creates a cluster if this node belongs to none, and enough other nodes belong to none either.
  private void found(long now) {
    if (attempt != null) {
      return;
    }
    Set<NodeId> free = free(now);
    boolean enough = followsCluster() ? replaceLostMajority(free) : areEnough(free);
    if (!enough) {
      possibleSince = Optional.empty();
      return;
    }
    if (possibleSince.isEmpty()) {
      possibleSince = Optional.of(now);
    }
    // The nodes have an order. The first node creates the cluster. If it does not do so in time,
    // the second node creates the cluster, and so on.
    long rank = free.stream().filter(id -> id.toString().compareTo(self.toString()) < 0).count();
    // After a network cut, the first node that this node reaches may be one of few restarted nodes.
    // So the wait begins only when there are enough nodes. Meanwhile, this node reaches the others.
    long waited = Math.min(now - waitsSince, now - possibleSince.get());
    boolean early =
        (followsCluster() && waited < lease)
            || (!isMember() && waited < patience(now) + rank * lease);
    if (early) {
      return;
    }
    List<NodeId> voters = new ArrayList<>(free);
    voters.add(self);
    voters.sort(Comparator.comparing(NodeId::toString));
    View first =
        View.founding(
            new Origin(port.wallClock(), self),
            voting.witnessDecides() ? voting.witness().stream().toList() : voters,
            voting.shards());
    follow(first, now);
    begin(first, now);
  }

  /// Returns whether this node follows the view of a cluster. Even if the cluster has removed this
  /// node, and this node cannot reach it, the cluster may still live.
  private boolean followsCluster() {
    return view().filter(known -> known.number() > 0).isPresent();
  }

  /// {@return how long this node waits for a cluster of other nodes before it creates a cluster}
  private long patience(long now) {
    if (survivorIsNear(now)) {
      return 3 * lease;
    }
    if (view().isPresent()) {
      return 2 * lease; // another node is creating a cluster, and messages may be slow
    }
    // Usually, a node that is among its own seeds creates the cluster. If two nodes have only each
    // other as seeds, there is no such node. Then one of the two nodes creates the cluster after a
    // longer wait.
    return founders.hasSelf() ? voting.listening().toNanos() : 2 * lease;
  }

  /// {@return the connected nodes that belong to no cluster}
  private Set<NodeId> free(long now) {
    Set<NodeId> free = new HashSet<>();
    for (var each : heard.entrySet()) {
      if (isRecent(each.getValue(), now) && each.getValue().free) {
        free.add(each.getKey());
      }
    }
    free.retainAll(connected);
    return free;
  }

  private boolean isRecent(Heard last, long now) {
    return now - last.at <= lease / 2;
  }

  /// Returns whether this node and others can create the first cluster. First removes the nodes
  /// that are no founders from the given set.
  private boolean areEnough(Set<NodeId> free) {
    free.retainAll(founders.reached());
    return founders.areEnough(free.size());
  }

  /// Returns whether a majority of the voters has been restarted, so that the cluster that this
  /// node knows cannot go on. Then the restarted nodes and this node create a new cluster. First
  /// removes the nodes that are no restarted voters from the given set.
  private boolean replaceLostMajority(Set<NodeId> free) {
    View known = view().orElseThrow();
    List<String> names = known.voters().stream().map(NodeId::name).toList();
    free.removeIf(id -> !names.contains(id.name()) || known.contains(id));
    return free.size() + (names.contains(self.name()) ? 1 : 0) >= known.majority();
  }

  /// Returns whether another node is still a member of an old cluster. That node should create the
  /// new cluster, because it knows when all leases of the old cluster have ended.
  private boolean survivorIsNear(long now) {
    return connected.stream()
        .map(heard::get)
        .anyMatch(last -> last != null && isRecent(last, now) && !last.free);
  }

  // --- proposing

  private void propose(long now) {
    Attempt running = attempt;
    if (running != null && now - running.begun > round) {
      round = Math.min(2 * round, lease);
      fail(now);
    }
    View view = view().orElse(null);
    if (attempt != null || view == null || now - retryAt < 0) {
      return;
    }
    List<NodeId> proposers = proposers(view);
    Set<NodeId> lost = silent(now);
    int rank =
        proposers.stream().sorted(Comparator.comparing(lost::contains)).toList().indexOf(self);
    if (rank < 0 || !(voter.hasVoted() || next(view, lost, now).isPresent())) {
      wrongSince = Optional.empty();
      return;
    }
    if (wrongSince.isEmpty()) {
      wrongSince = Optional.of(now);
    }
    if (now - wrongSince.get() >= rank * round / 2) {
      begin(view, now);
    }
  }

  /// {@return the members that at least one voter regards as lost, as far as this node knows}
  private Set<NodeId> silent(long now) {
    Set<NodeId> all = voter.silent(now);
    silent.values().forEach(all::addAll);
    return all;
  }

  private Optional<View> next(View view, Set<NodeId> lost, long now) {
    Map<NodeId, Report> reports = new HashMap<>();
    for (var each : heard.entrySet()) {
      if (now - each.getValue().at <= lease / 2) {
        reports.put(each.getKey(), each.getValue().report);
      }
    }
    return Plan.next(view, reports, lost, voting, queue);
  }

  private void begin(View base, long now) {
    highest++;
    Attempt begun = new Attempt(new Ballot(highest, self), base, now);
    attempt = begun;
    Set<NodeId> lost = silent(now);
    base.voters().forEach(to -> send(to, new Message.Prepare(begun.ballot, base, lost)));
    deliver(now);
  }

  private void fail(long now) {
    attempt = null;
    retryAt = now + 50 * MILLI + random.nextLong(200 * MILLI);
  }

  private void promised(NodeId from, Message.Promise promise, long now) {
    Attempt running = attempt;
    if (running == null
        || running.next != null
        || !running.ballot.equals(promise.ballot())
        || running.base.number() != promise.number()) {
      return;
    }
    running.promises.put(from, promise);
    int majority = votes(running.base);
    if (running.promises.size() < majority) {
      return;
    }
    Optional<View> next =
        running.promises.values().stream()
            .flatMap(each -> each.vote().stream())
            .max(Comparator.comparing(Vote::ballot))
            .map(Vote::next)
            .or(() -> next(running.base, silentFor(majority, running), now));
    if (next.isEmpty()) {
      fail(now);
      return;
    }
    running.next = next.get();
    running.base.voters().forEach(to -> send(to, new Message.Accept(running.ballot, next.get())));
  }

  /// {@return how many votes decide the view after the given one}
  private int votes(View base) {
    int majority = base.majority();
    return base.number() > 0
        ? majority
        : Math.clamp(founders.votes(self, base.voters()), majority, base.voters().size());
  }

  /// {@return the members that a majority of the voters regards as silent}
  private static Set<NodeId> silentFor(int majority, Attempt running) {
    Map<NodeId, Integer> count = new HashMap<>();
    for (Message.Promise each : running.promises.values()) {
      each.silent().forEach(id -> count.merge(id, 1, Integer::sum));
    }
    count.values().removeIf(votes -> votes < majority);
    return count.keySet();
  }

  private void accepted(NodeId from, Ballot ballot, long now) {
    Attempt running = attempt;
    if (running == null || running.next == null || !running.ballot.equals(ballot)) {
      return;
    }
    running.accepted.add(from);
    if (running.accepted.size() < votes(running.base)) {
      return;
    }
    View next = running.next;
    attempt = null;
    Set<NodeId> all = new LinkedHashSet<>(running.base.voters());
    running.base.members().forEach(member -> all.add(member.id()));
    next.members().forEach(member -> all.add(member.id()));
    all.remove(self);
    follow(next, now);
    all.forEach(to -> send(to, new Message.Decided(next, true)));
  }

  // --- messages

  private void send(NodeId to, Message message) {
    if (to.equals(self)) {
      toSelf.add(new Letter(self, message));
    } else {
      port.send(to, message);
    }
  }

  /// Handles the messages that this node has sent to itself.
  private void deliver(long now) {
    if (delivering) {
      return;
    }
    delivering = true;
    try {
      for (Letter next = toSelf.poll(); next != null; next = toSelf.poll()) {
        handle(next.from, next.message, now);
      }
    } finally {
      delivering = false;
    }
  }

  /// Called when a message has arrived.
  ///
  /// @param from a node, or the witness
  /// @param message the message
  /// @param now the present time, in nanoseconds
  public void received(NodeId from, Message message, long now) {
    handle(from, message, now);
    deliver(now);
  }

  private void handle(NodeId from, Message message, long now) {
    switch (message) {
      case Message.Renew renew -> {
        heard.put(from, new Heard(renew.report(), renew.known().isEmpty(), now));
        queue.update(from, renew.report().leases());
        answer(from, message, now);
        if (!renew.report().leases().isEmpty() || renew.report().phase() == Report.Phase.HAS_LEFT) {
          propose(now); // a thread may wait for a lease, or a leaving node for its removal
        }
      }
      case Message.Prepare prepare -> {
        highest = Math.max(highest, prepare.ballot().round());
        if (attempt == null) {
          retryAt = now + round; // so that the attempts do not disturb each other
        }
        consider(prepare.base(), false, now);
        answer(from, message, now);
      }
      case Message.Accept _ -> answer(from, message, now);
      case Message.Renewed renewed -> renewed(from, renewed, now);
      case Message.Promise promise -> promised(from, promise, now);
      case Message.Accepted(Ballot ballot) -> accepted(from, ballot, now);
      case Message.Refused(Ballot ballot, Ballot later) -> {
        highest = Math.max(highest, later.round());
        if (attempt != null && attempt.ballot.equals(ballot)) {
          fail(now);
        }
      }
      case Message.Decided(View view, boolean alive) -> consider(view, alive, now);
    }
  }

  private void answer(NodeId from, Message message, long now) {
    for (Message answer : voter.answer(from, message, now)) {
      send(
          from,
          answer instanceof Message.Decided(View view, _)
              ? new Message.Decided(view, isHealthy(now))
              : answer);
    }
  }

  private void renewed(NodeId from, Message.Renewed renewed, long now) {
    View view = view().orElse(null);
    if (view == null) {
      return;
    }
    if (renewed.known().equals(view().map(Message.Known::of)) && view.voters().contains(from)) {
      silent.put(from, renewed.silent());
    }
    if (!isMember() && view.number() > 0 && view.voters().contains(from)) {
      waitsSince = now;
    }
    boolean known =
        renewed
            .known()
            .filter(
                there -> there.origin().equals(view.origin()) && there.number() >= view.number())
            .isPresent();
    if (!known && isMember()) {
      send(from, new Message.Decided(view, isHealthy(now)));
    }
    // A voter that follows a later view can belong to other voters, which have removed this node
    // already. So this node first has to follow that view.
    boolean isAhead = renewed.known().filter(there -> there.number() > view.number()).isPresent();
    if (!renewed.granted() || isAhead || !view.voters().contains(from)) {
      return;
    }
    granted.merge(from, renewed.time(), Math::max);
    List<Long> times = new ArrayList<>();
    view.voters().forEach(id -> Optional.ofNullable(granted.get(id)).ifPresent(times::add));
    if (times.size() >= view.majority()) {
      times.sort(Comparator.reverseOrder());
      long until = times.get(view.majority() - 1) + lease - lease / MARGIN;
      if (until - valid > 0) {
        valid = until;
        port.renewed(until);
      }
    }
  }

  // --- views

  /// Follows a view if it is newer than the present view, or if it belongs to a cluster that this
  /// node has to join.
  ///
  /// @param alive whether the view comes from a member with a valid lease
  private void consider(View next, boolean alive, long now) {
    if (next.number() > former.getOrDefault(next.origin(), -1L) && follows(next, alive, now)) {
      follow(next, now);
    }
  }

  private boolean follows(View next, boolean alive, long now) {
    View known = view().orElse(null);
    if (known == null) {
      return next.number() == 0 || alive;
    }
    if (known.origin().equals(next.origin())) {
      return next.number() > known.number();
    }
    if (next.number() == 0) { // the other cluster is being created
      boolean late = now - waitsSince > lease;
      if (known.number() == 0) {
        return late || next.origin().outranks(known.origin());
      }
      // a member creates another cluster only if its present cluster cannot go on
      return !isMember() && (late || known.contains(next.origin().founder()));
    }
    return alive && (!isMember() || isStuck(now) || next.origin().outranks(known.origin()));
  }

  private void follow(View next, long now) {
    Optional<View> last = view();
    boolean other = last.filter(each -> each.origin().equals(next.origin())).isEmpty();
    if (other) {
      last.ifPresent(each -> former.put(each.origin(), each.number()));
    }
    voter.follow(next, now);
    if (attempt != null && !attempt.base.equals(next)) {
      attempt = null;
    }
    round = ROUND;
    retryAt = now;
    wrongSince = Optional.empty();
    possibleSince = Optional.empty();
    last.ifPresent(
        each ->
            each.members().stream()
                .map(AgreedMember::id)
                .filter(id -> !next.contains(id) && !id.equals(self))
                .forEach(
                    id -> {
                      heard.remove(id);
                      queue.update(id, Map.of());
                    }));
    silent.keySet().retainAll(next.voters());
    silent.replaceAll(
        (_, ids) -> ids.stream().filter(next::contains).collect(Collectors.toUnmodifiableSet()));
    if (other) {
      granted.clear();
      valid = now;
    }
    granted.keySet().retainAll(next.voters());
    if (next.number() > 0) {
      port.follow(next);
    }
    waitsSince = now;
    nextReport = now; // tells the voters of the new view about this node
  }
}
