package dev.talma.cluster.internal.agreement;

import static dev.talma.cluster.internal.agreement.World.MILLI;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.raft.SeedAgreement;
import dev.talma.cluster.internal.transport.ProtocolVersions;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// One run of a node in a [Simulation], with the real [Agreement]. Its clock is a little too fast
/// or too slow. From time to time, it takes a lock.
final class SimulatedNode implements Agreement.Port, SimulatedActors.Host {
  private static final String LOCK = "lock";

  final NodeId id;
  final int place;

  /// Whether another node has run at this place before.
  final boolean isRestart;

  final SimulatedActors actors;
  final Agreement agreement;
  boolean hasEnded;
  @Nullable View view;

  /// How many messages the agreement has sent.
  long messages;

  private final Simulation simulation;
  private final World world;
  private final double speed;
  private final long offset;
  private final Set<NodeId> peers = new LinkedHashSet<>();
  private final Map<NodeId, Queue<SimulatedActors.Frame>> links = new HashMap<>();
  private final Set<NodeId> stalled = new HashSet<>();
  private FoundingNodes founders = FoundingNodes.alone();
  private NodeReport.Phase phase = NodeReport.Phase.STAYS;
  private long phaseEnds;
  private long pausedUntil;
  private long leaseEnd;

  /// A member that this node reports as dead, although it lives.
  private @Nullable NodeId slandered;

  // The ticket is 0 while this node does not want the lock, and the token is 0 until it has it.
  private long tickets;
  private long ticket;
  private long token;

  SimulatedNode(Simulation simulation, NodeId id, int place, boolean isRestart) {
    this.simulation = simulation;
    this.world = simulation.world;
    this.id = id;
    this.place = place;
    this.isRestart = isRestart;
    this.speed = 1 + (world.random.nextInt(41) - 20) / 1000.0;
    this.offset = world.random.nextInt(1_000_000) * MILLI;
    this.leaseEnd = clock();
    Map<String, NodeCapabilities.Type> types =
        Map.of("t", new NodeCapabilities.Type("", false), "d", new NodeCapabilities.Type("", true));
    NodeReport report =
        NodeReport.of(
            new NodeCapabilities(
                ProtocolVersions.KNOWN,
                new Address("host-" + place, 1),
                1,
                Set.of(),
                types,
                simulation.agreementSettings.lease()));
    AgreementSettings agreementSettings = simulation.agreementSettings;
    this.agreement =
        simulation.database == null
            ? new SeedAgreement(id, report, agreementSettings, world.random, this, clock())
            : new StoreAgreement(id, report, agreementSettings, this::call, this, clock());
    this.actors = new SimulatedActors(id, this);
  }

  private void call(List<TableCommand> commands) {
    messages++;
    Objects.requireNonNull(simulation.database).call(this, (StoreAgreement) agreement, commands);
  }

  long clock() {
    return offset + (long) (world.now * speed);
  }

  @Override
  public boolean isValid() {
    return !hasEnded
        && phase != NodeReport.Phase.HAS_LEFT
        && view != null
        && view.contains(id)
        && leaseEnd - clock() > 0;
  }

  @Override
  public ClusterIdentity identity() {
    return Objects.requireNonNull(view).identity();
  }

  boolean isRemovedBy(View next) {
    return view != null
        && view.identity().equals(next.identity())
        && next.number() > view.number()
        && view.contains(id)
        && !next.keeps(view, id);
  }

  // --- time

  @Override
  public void later(int millis, Runnable action) {
    world.at(millis, () -> run(action));
  }

  private void run(Runnable action) {
    if (pausedUntil > world.now) {
      world.at((pausedUntil - world.now) / MILLI + 1, () -> run(action));
    } else if (!hasEnded) {
      action.run();
    }
  }

  void tick() {
    connect();
    agreement.onTick(clock());
    actors.tick(phase == NodeReport.Phase.STAYS);
    useLock();
    goOnLeaving();
    later(50 + world.random.nextInt(25), this::tick);
  }

  /// Opens and closes the sessions of this node, and reports the members without a session.
  private void connect() {
    Set<NodeId> reached = new LinkedHashSet<>();
    Set<NodeId> seeds = new HashSet<>();
    for (SimulatedNode other : world.running()) {
      if (other != this && world.isOpen(place, other.place) && world.isOpen(other.place, place)) {
        reached.add(other.id);
        boolean _ = other.place < simulation.seeds && seeds.add(other.id);
      }
    }
    founders = new FoundingNodes(simulation.seeds, place < simulation.seeds, seeds);
    for (NodeId peer : List.copyOf(peers)) {
      if (!reached.contains(peer) && peers.remove(peer)) {
        agreement.onDisconnected(peer, clock());
      }
    }
    reached.stream().filter(peers::add).forEach(peer -> agreement.onConnected(peer, true, clock()));
    Map<NodeId, SuspicionReason> suspects = new HashMap<>();
    for (AgreedMember member : view == null ? List.<AgreedMember>of() : view.members()) {
      NodeId other = member.id();
      if (other.equals(slandered) || world.find(other).isEmpty()) {
        suspects.put(other, SuspicionReason.REFUSED);
      } else if (!other.equals(id) && !peers.contains(other)) {
        suspects.put(other, SuspicionReason.SILENT);
      }
    }
    agreement.updateReport(report -> report.withSuspects(suspects), clock());
  }

  // --- faults

  void pause(long millis) {
    pausedUntil = world.now + millis * MILLI;
  }

  void slander(NodeId other, int millis) {
    slandered = other;
    later(millis, () -> slandered = null);
  }

  void crash() {
    hasEnded = true;
    actors.crash();
    links.values().forEach(this::drop);
  }

  private void drop(Queue<SimulatedActors.Frame> frames) {
    frames.forEach(actors::lost);
    frames.clear();
  }

  void leave() {
    if (phase == NodeReport.Phase.STAYS) {
      run(() -> enter(NodeReport.Phase.LEAVES, 10_000));
    }
  }

  private void enter(NodeReport.Phase next, long limit) {
    phase = next;
    phaseEnds = world.now + limit * MILLI;
    agreement.updateReport(report -> report.with(next), clock());
  }

  private void goOnLeaving() {
    boolean isLate = world.now > phaseEnds;
    if (phase == NodeReport.Phase.LEAVES
        && (isLate
            || (actors.hasLeft()
                && !hasVoteToHandOver()
                && links.values().stream().allMatch(Queue::isEmpty)))) {
      actors.crash();
      enter(NodeReport.Phase.HAS_LEFT, 2000);
    } else if (phase == NodeReport.Phase.HAS_LEFT
        && (isLate || view == null || !view.contains(id))) {
      world.log(id + " has left" + (isLate ? ", late" : ""));
      crash();
    }
  }

  private boolean hasVoteToHandOver() {
    View known = view;
    return known != null && known.awaitsVoteOf(id, peers::contains, isValid());
  }

  // --- the lock

  boolean holdsLock() {
    return token > 0 && isValid();
  }

  private void useLock() {
    if (token > 0
        ? world.random.nextInt(20) == 0
        : ticket == 0 && simulation.usesLock && world.random.nextInt(60) == 0) {
      want(token > 0 ? 0 : ++tickets);
    }
    followLock();
  }

  private void want(long next) {
    ticket = next;
    token = 0;
    later(
        0,
        () ->
            agreement.updateReport(
                r -> r.withLeases(ticket == 0 ? Map.of() : Map.of(LOCK, ticket)), clock()));
  }

  private void followLock() {
    LeaseGrant grant = isValid() ? Objects.requireNonNull(view).leases().get(LOCK) : null;
    boolean isGranted = grant != null && grant.holder().equals(id) && grant.ticket() == ticket;
    if (isGranted && token == 0) {
      token = grant.token();
      simulation.invariants.locked(this, grant);
    } else if (token > 0 && !(isGranted && grant.token() == token)) {
      want(0);
    }
  }

  // --- the port of the agreement

  @Override
  public void send(NodeId to, AgreementMessage message) {
    messages++;
    if (message instanceof AgreementMessage.Found found) {
      simulation.founding(found);
    }
    SimulatedNode target = world.find(to).orElse(null);
    if (target != null && world.random.nextInt(100) >= world.loss) {
      target.later(
          world.delayBetween(place, target.place),
          () -> {
            if (world.isOpen(place, target.place)) {
              world.logDetail(() -> id + " -> " + to + " " + message);
              target.agreement.onMessage(id, message, target.clock());
            }
          });
    }
  }

  @Override
  public void onViewChanged(View next) {
    world.log(id + " follows " + brief(next));
    if (view == null && next.number() == 1 && next.voters().equals(List.of(id))) {
      FoundingStatus.Voter alone = new FoundingStatus.Voter(id, Optional.empty());
      simulation.founding(new AgreementMessage.Found(next.identity(), List.of(alone), false));
    }
    View known = view;
    if (known != null) { // the frames for removed members are lost
      links.forEach((peer, frames) -> {
        if (!(next.keeps(known, id) && next.keeps(known, peer))) {
          drop(frames);
        }
      });
    }
    for (AgreedMember member : known == null ? List.<AgreedMember>of() : known.members()) {
      if (!next.keeps(known, member.id()) && !member.id().equals(id) && known.contains(id)) {
        world.find(member.id()).ifPresent(removed -> removed.linkWasForgotten(id));
      }
    }
    view = next;
    actors.follow(next);
    simulation.invariants.followed(next);
    followLock();
  }

  /// A new link begins with the view of its sender.
  private void linkWasForgotten(NodeId peer) {
    drop(links.getOrDefault(peer, new ArrayDeque<>()));
    actors.greet(peer);
  }

  private static String brief(View view) {
    return "%s/%d %s voters %s"
        .formatted(
            view.identity().founder(),
            view.number(),
            view.members().stream()
                .map(m -> m.id() + (m.leaving() ? "-" : "") + (m.suspected() > 0 ? "?" : ""))
                .toList(),
            view.voters());
  }

  @Override
  public void onLeaseExpiryChanged(long time) {
    followLock();
    leaseEnd = time;
    simulation.invariants.renewed(this);
    followLock();
  }

  @Override
  public void onFatalError(String why) {
    throw new IllegalStateException(id + " is refused: " + why);
  }

  @Override
  public void onForeignPeer(NodeId peer) {
    world.log(id + " finds no row of " + peer);
  }

  @Override
  public void disconnect(NodeId peer) {
    throw new IllegalStateException(id + " takes " + peer + " for a node of another database");
  }

  @Override
  public boolean hasReached(NodeId peer, Address address) {
    return peers.contains(peer);
  }

  @Override
  public void onFoundingWithoutVoters(List<String> absent) {
    world.log(id + " creates a cluster without " + absent);
  }

  @Override
  public void onWaitingForVoters(List<String> absent) {
    world.log(id + " waits for " + absent);
  }

  @Override
  public FoundingNodes founders() {
    return founders;
  }

  @Override
  public long wallClock() {
    return world.now / MILLI;
  }

  // --- the host of the actors

  @Override
  public void send(NodeId to, SimulatedActors.Frame frame) {
    links.computeIfAbsent(to, _ -> new ArrayDeque<>()).add(frame);
    world.at(world.someDelay(), () -> pump(to));
  }

  /// Delivers the first frame of a link, if the link works and the target follows the view of the
  /// sender.
  private void pump(NodeId to) {
    Queue<SimulatedActors.Frame> frames = Objects.requireNonNull(links.get(to));
    SimulatedActors.Frame next = frames.peek();
    SimulatedNode target = world.find(to).orElse(null);
    if (next == null || target == null || hasEnded) {
      return;
    }
    if (!canDeliver(target, next)) {
      if (stalled.add(to)) {
        awaitLink(target, frames);
      }
      return;
    }
    frames.remove();
    world.logDetail(() -> id + " => " + to + " " + next);
    target.actors.received(id, next);
  }

  private boolean canDeliver(SimulatedNode target, SimulatedActors.Frame frame) {
    return world.isOpen(place, target.place)
        && target.pausedUntil <= world.now
        && target.actors.canTake(frame);
  }

  private void awaitLink(SimulatedNode target, Queue<SimulatedActors.Frame> frames) {
    if (!target.hasEnded && !frames.isEmpty() && !canDeliver(target, frames.element())) {
      world.at(50, () -> awaitLink(target, frames));
    } else {
      stalled.remove(target.id);
      frames.forEach(_ -> world.at(world.someDelay(), () -> pump(target.id)));
    }
  }

  @Override
  public void report(Set<HandoffReceipt> receipt) {
    later(0, () -> agreement.updateReport(report -> report.with(receipt), clock()));
  }

  @Override
  public Random random() {
    return world.random;
  }

  @Override
  public Ledger ledger() {
    return simulation.ledger;
  }

  @Override
  public SimulatedStore store() {
    return simulation.store;
  }
}
