package dev.talma.cluster.internal.raft;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.AgreedMember;
import dev.talma.cluster.internal.agreement.Agreement;
import dev.talma.cluster.internal.agreement.Follower;
import dev.talma.cluster.internal.agreement.Founders;
import dev.talma.cluster.internal.agreement.Message;
import dev.talma.cluster.internal.agreement.Origin;
import dev.talma.cluster.internal.agreement.Report;
import dev.talma.cluster.internal.agreement.Row;
import dev.talma.cluster.internal.agreement.Rules;
import dev.talma.cluster.internal.agreement.Standing;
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
///   pass them on. So a node that does not vote sends the same few messages in a cluster of any
///   size.
/// - A node without a lease asks all nodes that it reaches for a running cluster. If there is none,
///   [Search] decides when it creates one.
/// - If two running clusters meet, the nodes of the younger one join the older one.
///
/// A client uses this class with every engine, because it only sends renewals to members.
public final class SeedAgreement implements Agreement {
  /// A node that reaches no voter sends its renewals to so many other members.
  private static final int STAND_INS = 2;

  private final NodeId self;
  private final Rules rules;
  private final RandomGenerator random;
  private final Port port;
  private final Follower own;
  private final Search search;

  /// The nodes with which this node has a session, and whether each of them may join.
  private final Map<NodeId, Boolean> connected = new LinkedHashMap<>();

  /// The clusters that this node has left for another one. It has ended their actors or has given
  /// up their seats, so it can only come back as a new member.
  private final Set<Origin> former = new HashSet<>();

  /// For each cluster, the serial number of the last seat of this node.
  private final Map<Origin, Long> lastSeats = new HashMap<>();

  private final Queue<Message.Renewed> ownAnswers = new ArrayDeque<>();
  private @Nullable Replica replica;
  private @Nullable Leader leader;

  /// The writes of a former leadership may never end, so each leadership has a new object.
  private Renewals renewals = new Renewals();

  private long nextRenewal;
  private long nextHello;

  /// When the report last changed; empty if the engine has stored it since then.
  private OptionalLong changedAt;

  /// Whether the leader may have new work.
  private boolean hasNews;

  public SeedAgreement(
      NodeId self, Report report, Rules rules, RandomGenerator random, Port port, long now) {
    this.self = self;
    this.rules = rules;
    this.random = random;
    this.port = port;
    this.own = new Follower(self, report, rules, port, now);
    this.search = new Search(self, rules, port, now);
    this.nextRenewal = now;
    this.nextHello = now;
    this.changedAt = OptionalLong.of(now);
  }

  /// Returns whether a node with these seeds always becomes a voter.
  public static boolean needsVote(Founders seeds) {
    return seeds.hasSelf() && seeds.count() >= 3 && seeds.count() <= Voters.MOST_SEEDS;
  }

  /// {@return the cluster that this node belongs to, or wants to belong to}
  private Optional<Origin> origin() {
    return search.attempt().map(Message.Found::origin).or(() -> own.view().map(View::origin));
  }

  private boolean isOwn(Origin origin) {
    return origin().equals(Optional.of(origin));
  }

  @Override
  public void say(UnaryOperator<Report> change, long now) {
    if (own.say(change)) {
      changedAt = OptionalLong.of(now);
      renew(now);
      work(now);
    }
  }

  @Override
  public void connected(NodeId peer, boolean mayJoin, long now) {
    connected.put(peer, mayJoin);
    port.send(peer, new Message.Hello(now, standing(now)));
    if (!own.hasLease(now) && servers().contains(peer)) {
      renew(now);
      work(now);
    }
  }

  @Override
  public void disconnected(NodeId peer, long now) {
    connected.remove(peer);
    search.forget(peer);
  }

  @Override
  public boolean reachesEngine(long now) {
    return own.sinceStored(now) < rules.lease().toNanos() / 2;
  }

  @Override
  public void tick(long now) {
    boolean isSeed = port.founders().hasSelf();
    if (isSeed != own.report().isSeed()) {
      say(report -> report.withSeed(isSeed), now);
    }
    if (search.isAdrift(now)) {
      search.due(standing(now), now).ifPresent(found -> agree(found, now));
    }
    if (now - nextHello >= 0) {
      greet(now);
    }
    if (now - nextRenewal >= 0) {
      renew(now);
    }
    if (leader != null) {
      leader.tick();
    }
    hasNews = true;
    work(now);
    if (replica != null) {
      replica.flush();
    }
  }

  // --- looking for a cluster

  private void greet(long now) {
    nextHello = now + rules.period();
    Optional<View> view = own.view().filter(_ -> own.hasLease(now));
    List<NodeId> strangers =
        connected.keySet().stream()
            .filter(id -> view.filter(v -> v.contains(id)).isEmpty())
            .toList();
    if (!strangers.isEmpty()) {
      Message hello = new Message.Hello(now, standing(now));
      strangers.forEach(peer -> port.send(peer, hello));
    }
    search.attempt().filter(_ -> !search.isAdrift(now)).ifPresent(this::invite);
  }

  private Standing standing(long now) {
    Report report = own.report();
    Standing.State state;
    if (report.offer().isClient()) {
      state = Standing.State.CLIENT;
    } else if (!search.isAdrift(now)) {
      state = Standing.State.SETTLED;
    } else {
      state = report.phase() == Report.Phase.STAYS ? Standing.State.ADRIFT : Standing.State.LEAVING;
    }
    boolean votes = replica != null && search.attempt().isEmpty();
    return new Standing(
        new Standing.Voter(self, Optional.of(report.offer().address())),
        state,
        own.view().map(Standing.Known::of),
        votes,
        own.view().map(view -> knownVoters(view, votes)).orElse(List.of()),
        search.attempts());
  }

  /// {@return the voters of a view, and the voters after a change that only the log contains}
  private List<List<Standing.Voter>> knownVoters(View view, boolean votes) {
    Set<Set<NodeId>> all = new LinkedHashSet<>(List.of(new LinkedHashSet<>(view.voters())));
    if (votes && replica != null && replica.table().view().number() >= view.number()) {
      Set<NodeId> inLog = new LinkedHashSet<>();
      Replica.seats(replica.raft().getEffectiveMembers().getVotingMembers())
          .forEach(seat -> inLog.add(seat.node()));
      all.add(inLog);
    }
    return all.stream()
        .map(
            ids ->
                ids.stream()
                    .map(id -> new Standing.Voter(id, view.find(id).map(AgreedMember::address)))
                    .toList())
        .toList();
  }

  private void agree(Message.Found found, long now) {
    leaveCluster();
    search.agreed(found, now);
    invite(found);
    List<Seat> first = found.voters().stream().map(voter -> Seat.first(voter.id())).toList();
    replica = new Replica(Seat.first(self), found.origin(), first, rules, random, port::send, now);
    nextRenewal = now;
  }

  private void invite(Message.Found found) {
    if (found.origin().founder().equals(self)) {
      found.voters().stream()
          .map(Standing.Voter::id)
          .filter(id -> !id.equals(self))
          .forEach(id -> port.send(id, found));
    }
  }

  private void leaveCluster() {
    origin().ifPresent(former::add);
    leaveSeat();
  }

  private void leaveSeat() {
    replica = null;
    stepDown();
  }

  private void stepDown() {
    leader = null;
    renewals = new Renewals();
  }

  private void alive(Message.Alive alive, long now) {
    if (now - alive.time() > rules.lease().toNanos()) {
      return; // the cluster may have stopped since then
    }
    if (isOwn(alive.origin())) {
      alive.view().ifPresent(view -> follow(view, now));
      search.ranAt(alive.time());
      return;
    }
    // A node leaves the answer's view out if this node follows it, but has agreed to a new cluster.
    Optional<View> other =
        alive.view().or(() -> own.view().filter(view -> view.origin().equals(alive.origin())));
    if (other.isPresent() && joins(other.get(), now)) {
      leaveCluster();
      search.joined(now);
      boolean _ = own.follow(other.get(), now);
      renew(now);
    }
  }

  private boolean joins(View other, long now) {
    if (former.contains(other.origin())
        && (other.contains(self) || other.voters().contains(self))) {
      return false;
    }
    return search.attempt().isPresent()
        || search.isAdrift(now)
        || origin().filter(present -> !other.origin().outranks(present)).isEmpty();
  }

  // --- renewals

  private void renew(long now) {
    boolean isLate = own.sinceStored(now) > rules.period() * 3 / 2;
    boolean isUrgent = changedAt.isPresent() || (isLate && !search.isAdrift(now));
    nextRenewal = now + rules.period() / (isUrgent ? 4 : 1);
    if (origin().isEmpty()) {
      return;
    }
    var request = new Message.Renew(now, origin().orElseThrow(), own.renewal(origin()));
    if (replica != null && replica.leads()) {
      store(self, request);
      return;
    }
    List<NodeId> targets = servers().stream().filter(connected::containsKey).toList();
    if (targets.isEmpty()) {
      targets =
          own.view().stream()
              .flatMap(view -> view.members().stream())
              .filter(member -> !member.isClient() && connected.containsKey(member.id()))
              .map(AgreedMember::id)
              .limit(STAND_INS)
              .toList();
    }
    targets.stream().limit(isLate ? targets.size() : 1).forEach(to -> port.send(to, request));
  }

  /// {@return the voters, the leader first, as far as this node knows them}
  private List<NodeId> servers() {
    Stream<NodeId> voters =
        search.attempt().isPresent()
            ? search.attempt().orElseThrow().voters().stream().map(Standing.Voter::id)
            : own.view().stream().flatMap(view -> view.voters().stream());
    return Stream.concat(knownLeader().stream(), voters).distinct().toList();
  }

  private Optional<NodeId> knownLeader() {
    return Optional.ofNullable(replica).flatMap(Replica::leader).map(Seat::node);
  }

  /// Stores a renewal, or passes it on. A renewal is passed on only once.
  private void serve(NodeId from, Message.Renew request) {
    NodeId asker = request.renewal().node();
    boolean isWelcome =
        !asker.equals(from)
            || connected.getOrDefault(asker, false)
            || servers().contains(asker)
            || own.view().filter(view -> view.contains(asker)).isPresent();
    if (!isOwn(request.origin()) || !isWelcome) {
      return;
    }
    if (replica != null && replica.leads()) {
      store(from, request);
    } else if (asker.equals(from)) {
      servers().stream()
          .filter(id -> !id.equals(self) && !id.equals(from))
          .findFirst()
          .ifPresent(to -> port.send(to, request));
    }
  }

  private void store(NodeId from, Message.Renew request) {
    Replica present = Objects.requireNonNull(replica);
    if (present.table().awaitsRevocation(request.renewal().node())) {
      return; // on slow links, a further beat would overtake each revocation
    }
    renewals.add(from, request).ifPresent(first -> write(present, renewals, first));
  }

  private void write(Replica present, Renewals all, Renewals.Pending pending) {
    Message.Renew request = pending.request();
    Row row = present.table().rows().get(request.renewal().node());
    boolean isNews = row == null || !row.report().equals(request.renewal().report());
    var _ =
        present
            .write(request.renewal())
            .whenComplete(
                (table, failure) -> {
                  all.written(pending).ifPresent(next -> write(present, all, next));
                  if (failure == null) {
                    hasNews |= isNews;
                    answer(pending, Message.Renewed.of(request, table));
                  }
                });
  }

  private void answer(Renewals.Pending pending, Message.Renewed answer) {
    NodeId asker = pending.request().renewal().node();
    for (NodeId sender : pending.senders()) {
      if (sender.equals(self)) {
        ownAnswers.add(answer);
      } else {
        port.send(sender, sender.equals(asker) ? answer : new Message.Return(asker, answer));
      }
    }
  }

  private void renewed(Message.Renewed answer, long now) {
    if (!isOwn(answer.origin())) {
      return;
    }
    answer.view().ifPresent(view -> follow(view, now));
    search.ranAt(answer.time());
    own.stored(answer.time(), answer.granted());
    if (answer.time() - changedAt.orElse(now) >= 0) {
      changedAt = OptionalLong.empty();
    }
    if (changedAt.isEmpty() && (own.hasLease(now) || !own.isMember())) {
      nextRenewal = answer.time() + rules.period();
    }
  }

  // --- views

  private void follow(View next, long now) {
    Optional<View> last = own.view().filter(view -> view.origin().equals(next.origin()));
    if (!isOwn(next.origin()) || !own.follow(next, now)) {
      return;
    }
    if (search.attempt().isPresent()) {
      search.joined(now);
    }
    if (replica != null && hasLostSeat(replica.seat(), last, next)) {
      leaveSeat();
    }
    if (own.isMember() && !own.hasLease(now)) {
      renew(now);
    }
  }

  /// A voter that is removed may never get this entry of the log, so it learns from the views.
  private boolean hasLostSeat(Seat seat, Optional<View> last, View next) {
    boolean hasVoted =
        last.filter(view -> view.number() > seat.view() && view.voters().contains(self))
            .isPresent();
    return next.number() > seat.view()
        && !next.voters().contains(self)
        && (hasVoted || !seat.isHeldIn(next));
  }

  // --- Raft

  /// Lets Raft and the leader work until they wait for a message or for a later time.
  private void work(long now) {
    for (Replica present = replica; present != null; present = replica) {
      present.run(now);
      View view = present.table().view();
      Optional<View> last = own.view().filter(known -> known.origin().equals(view.origin()));
      if (view.number() > last.map(View::number).orElse(0L)) {
        if (present.leads()) {
          own.announce(view);
        }
        hasNews = true;
        follow(view, now);
      } else if (!ownAnswers.isEmpty()) {
        renewed(ownAnswers.remove(), now);
      } else if (present.isOver()) {
        leaveSeat();
      } else if (!lead(present, now)) {
        return;
      }
    }
  }

  /// {@return whether the leader has given Raft something to do}
  private boolean lead(Replica present, long now) {
    if (!present.leads()) {
      stepDown();
      return false;
    }
    if (leader == null) {
      boolean isSuccessor = search.attempt().filter(Message.Found::isSuccessor).isPresent();
      leader = new Leader(present, rules, port, connected::containsKey, isSuccessor, now);
      renew(now);
      return true;
    }
    boolean isDue = hasNews || leader.hasFinished();
    hasNews = false;
    return isDue && leader.work(now);
  }

  private void raft(Message.Raft message, long now) {
    if (!isOwn(message.origin()) || own.report().offer().isClient()) {
      return;
    }
    RaftFormat.Packet packet = RaftFormat.read(message.origin(), message.bytes());
    Seat seat = packet.to();
    boolean isOfLeader =
        packet.message() instanceof AppendEntriesRequest
            || packet.message() instanceof InstallSnapshotRequest;
    if (isOfLeader
        && seat.node().equals(self)
        && seat.serial() > lastSeats.getOrDefault(message.origin(), 0L)) {
      lastSeats.put(message.origin(), seat.serial());
      leaveSeat();
      List<Seat> first = List.of((Seat) packet.message().getSender());
      replica = new Replica(seat, message.origin(), first, rules, random, port::send, now);
    }
    if (replica != null && replica.seat().equals(seat)) {
      replica.run(now);
      replica.received(packet.message());
    }
  }

  // --- messages

  @Override
  public void received(NodeId from, Message message, long now) {
    if (isUnfounded(from, message, now)) {
      return;
    }
    switch (message) {
      case Message.Hello hello -> {
        search.heard(from, hello.standing(), now);
        if (!own.report().offer().isClient()) {
          own.greeted(from, hello, now);
        }
      }
      case Message.Alive alive -> alive(alive, now);
      case Message.Renew request -> serve(from, request);
      case Message.Renewed answer -> renewed(answer, now);
      case Message.Return(NodeId to, Message.Renewed answer) -> port.send(to, answer);
      case Message.Decided(View view) -> follow(view, now);
      case Message.Found found -> {
        if (standing(now).state() != Standing.State.CLIENT
            && !isOwn(found.origin())
            && !former.contains(found.origin())
            && search.mayAgree(found, now)) {
          agree(found, now);
        }
      }
      case Message.Raft raft -> raft(raft, now);
      case Message.OtherEngine() when own.isMember() -> port.metStranger(from);
      case Message.OtherEngine() ->
          port.refused(
              """
              %s keeps the view of the cluster in a database, but this node has only seeds. Give all \
              nodes withPostgres(…), or make this node a client\
              """
                  .formatted(from));
      case Message.Changed() -> {}
    }
    work(now);
  }

  /// Returns whether a node that is no member speaks for the engine or for another node, although
  /// the engine answers. Without a lease, this node listens to it, because all members that it
  /// knows may have been replaced.
  private boolean isUnfounded(NodeId from, Message message, long now) {
    boolean speaksForOthers =
        switch (message) {
          case Message.Decided _, Message.Renewed _, Message.Return _ -> true;
          case Message.Alive alive -> isOwn(alive.origin());
          case Message.Renew passedOn -> !passedOn.renewal().node().equals(from);
          default -> false;
        };
    return speaksForOthers
        && own.hasLease(now)
        && reachesEngine(now)
        && !own.view().orElseThrow().contains(from)
        && !servers().contains(from);
  }
}
