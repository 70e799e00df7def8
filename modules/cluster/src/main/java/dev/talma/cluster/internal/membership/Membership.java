package dev.talma.cluster.internal.membership;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.Timing;
import dev.talma.cluster.internal.agreement.AgreedMember;
import dev.talma.cluster.internal.agreement.FoundingNodes;
import dev.talma.cluster.internal.agreement.SuspicionReason;
import dev.talma.cluster.internal.agreement.View;
import dev.talma.cluster.internal.membership.MemberFrame.ProbePhase;
import dev.talma.cluster.internal.transport.ControlFrame;
import dev.talma.cluster.internal.transport.ControlReplyFrame;
import dev.talma.cluster.internal.transport.Network;
import dev.talma.cluster.internal.transport.Session;
import dev.talma.cluster.internal.transport.Session.TrafficClass;
import dev.talma.cluster.internal.transport.SessionListener;
import dev.talma.cluster.internal.transport.UncachedDnsResolver;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds the other nodes, keeps a session with each of them, probes them, and spreads the small
/// values that nodes publish. This class does not decide which nodes are members: [#follow(View)]
/// tells it the members.
///
/// A node first connects to its seeds. The seeds tell it the agreed view, which contains the
/// addresses of all members.
///
/// *Threading*: every thread may call the public methods. The thread of [MembershipEventLoop] does
/// the work.
public final class Membership implements SessionListener, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma.cluster");

  private static final Duration SHORTEST_PROBE = Duration.ofMillis(100);
  private static final Duration LONGEST_PROBE = Duration.ofSeconds(1);

  /// How many probes a node makes within a lease, if the limits above allow it.
  private static final int PROBES_PER_LEASE = 6;

  private final NodeId self;
  private final Duration probeInterval;
  private final MembershipEventLoop loop;
  private final Map<NodeId, Session> sessions = new ConcurrentHashMap<>();
  private final PublishedValues published;
  private final LocalSuspicions suspicions = new LocalSuspicions();
  private final FailedProbeTracker failedProbes;
  private final ConnectionMesh mesh;
  private final SeedConnector seedConnector;

  /// The members of the last view.
  private Set<NodeId> members = Set.of();

  /// Null until there is another node, so that a single node does not load ScaleCube and Reactor.
  private @Nullable Swim swim;

  private volatile @Nullable Network network;

  /// Gets changes of other nodes and of this node, one after the other. The methods must not block.
  public interface Listener {
    /// Called when this node has lost its connection with another node, or has a connection again.
    ///
    /// @param node the other node
    /// @param now whether this node reaches the other node now
    void reached(NodeId node, boolean now);

    /// Called when the published values of a node have changed.
    ///
    /// @param node the node
    /// @param before the former values
    void published(NodeId node, Map<String, String> before);
  }

  /// Creates a membership that is not started yet.
  ///
  /// @param self the identity of this node
  /// @param seeds the addresses at which this node looks for other nodes; a host name is resolved
  ///   again at each try, and the node tries all IP addresses of the host
  /// @param timing the intervals and timeouts
  /// @param listener gets the changes
  public Membership(NodeId self, List<Address> seeds, Timing timing, Listener listener) {
    this.self = self;
    probeInterval =
        Duration.ofMillis(
            Math.clamp(
                timing.lease().toMillis() / PROBES_PER_LEASE,
                SHORTEST_PROBE.toMillis(),
                LONGEST_PROBE.toMillis()));
    loop = new MembershipEventLoop(self.name());
    published = new PublishedValues(self, loop, listener, this::spread);
    failedProbes =
        new FailedProbeTracker(
            loop, probeInterval.dividedBy(2), timing.lease(), this::ping, suspicions);
    mesh = new ConnectionMesh(loop, this::network, sessions, timing.lease(), listener, suspicions);
    seedConnector =
        new SeedConnector(
            loop, this::network, seeds, timing.rejoinInterval(), UncachedDnsResolver::resolve);
  }

  private Network network() {
    return Objects.requireNonNull(network, "the membership has not been started yet");
  }

  /// Sets the listener for suspicions. Call this method before [#start].
  ///
  /// @param suspected gets all members that this node suspects, at each change; it must not block
  public void onSuspicions(Consumer<Map<NodeId, SuspicionReason>> suspected) {
    suspicions.listen(suspected);
  }

  /// Begins to look for other nodes. Called once.
  ///
  /// @param started the network; this object must have got all events of the network from the
  ///   beginning
  public void start(Network started) {
    network = started;
    loop.execute(seedConnector::start);
  }

  /// {@return the nodes that can create a cluster, according to the seeds}
  public FoundingNodes founders() {
    return seedConnector.founders();
  }

  /// {@return the reason if this node can neither join nor create a cluster, because too many seeds
  /// use other versions of the protocol; empty otherwise}
  public Optional<String> refusal() {
    return seedConnector.refusal();
  }

  /// {@return false if this node has lost its connection with the given node}
  ///
  /// @param node the other node
  public boolean reaches(NodeId node) {
    return mesh.reaches(node);
  }

  /// {@return the values that a node has published, as far as this node knows}
  ///
  /// @param node the node
  public Map<String, String> values(NodeId node) {
    return published.of(node).values();
  }

  /// Called when the nodes have agreed on a new view. From then on, this node keeps a session with
  /// each member, and forgets the nodes that are no longer members.
  ///
  /// @param next the new view
  public void follow(View next) {
    loop.execute(() -> {
      Set<NodeId> former = members;
      members = next.members().stream().map(AgreedMember::id).collect(Collectors.toSet());
      for (NodeId each : former) {
        if (!members.contains(each) && !each.equals(self)) {
          mesh.remove(each);
          failedProbes.remove(each);
          swim().remove(each);
          forget(each);
        }
      }
      List<AgreedMember> others =
          next.members().stream().filter(each -> !each.id().equals(self)).toList();
      others.forEach(each -> mesh.add(each.id(), each.address(), !members.contains(self)));
      for (AgreedMember each : others) { // after the mesh, because the first call takes time
        swim().add(each.id());
        failedProbes.add(each.id());
      }
      sessions.values().forEach(this::tellProbed);
    });
  }

  /// Forgets the values of a node that is no member, and has no session with this node.
  private void forget(NodeId node) {
    if (!isKnown(node)) {
      published.forget(node);
    }
  }

  private boolean isKnown(NodeId node) {
    return members.contains(node) || sessions.containsKey(node);
  }

  /// Returns whether this node and another node are both members. Then probes and gossip run
  /// between them.
  private boolean isFellow(NodeId node) {
    return members.contains(self) && members.contains(node);
  }

  /// Sends a frame if there is a session with room. The senders of all frames expect losses.
  private void send(NodeId node, MemberFrame frame) {
    Session session = sessions.get(node);
    if (session != null) {
      byte[] bytes = MemberFrameCodec.write(frame);
      boolean isAck = frame instanceof MemberFrame.Probe probe && probe.phase() == ProbePhase.ACK;
      var _ =
          session.offer(
              TrafficClass.CONTROL, isAck ? new ControlReplyFrame(bytes) : new ControlFrame(bytes));
    }
  }

  // --- probes

  /// Probes a member now, because a warm-up is over before the first regular probe.
  public void probe(NodeId member) {
    loop.execute(() -> ping(member));
  }

  private Swim swim() {
    if (swim == null) {
      swim = new Swim(self, loop, probeInterval, this::send, this::version, this::probed);
    }
    return swim;
  }

  private long version() {
    return published.of(self).version();
  }

  private void probed(NodeId member, boolean answered) {
    if (answered) {
      failedProbes.answered(member);
    } else {
      failedProbes.unanswered(member);
    }
  }

  private void ping(NodeId member) {
    send(
        member,
        new MemberFrame.Probe(
            ProbePhase.PING, UUID.randomUUID(), self, member, Optional.empty(), version()));
  }

  private void tellProbed(Session session) {
    session.probed(isFellow(session.peer()));
  }

  // --- published values

  /// Sends a small value to all nodes. If the value of a key changes several times quickly, nodes
  /// may see only the last of these values.
  ///
  /// @param key the name of the value
  /// @param value replaces the former value of this name
  /// @throws IllegalArgumentException if all values together have more than 4096 bytes
  public void publish(String key, String value) {
    Objects.requireNonNull(key, "key");
    Objects.requireNonNull(value, "value");
    published.change(values -> values.put(key, value));
  }

  /// Throws what [#publish] would throw for a value, and changes nothing.
  public void requireRoom(String key, String value) {
    var _ = published.afterChange(values -> values.put(key, value));
  }

  /// Removes a published value.
  ///
  /// @param key the name of the value
  public void unpublish(String key) {
    Objects.requireNonNull(key, "key");
    published.change(values -> values.remove(key));
  }

  /// Spreads new values of this node: by gossip to the members, and directly to other nodes.
  private void spread(VersionedNodeValues own) {
    if (members.contains(self) && members.size() > 1) {
      swim().spread(own);
    }
    sessions.keySet().stream().filter(peer -> !isFellow(peer)).forEach(this::sendValues);
  }

  private void sendValues(NodeId node) {
    if (version() > 0) {
      send(node, new MemberFrame.Values(published.of(self)));
    }
  }

  // --- the events of the network

  @Override
  public void onOpened(Session session) {
    sessions.put(session.peer(), session);
    loop.execute(() -> {
      Network started = network;
      if (started != null && session.address().equals(started.address())) {
        LOG.error(
            "{} says that other nodes reach it at {}, but this is the address of this node,"
                + " {}. Use withAdvertised(host, port) to give each node the address at which"
                + " other nodes reach it",
            session.peer(),
            session.address(),
            self);
        session.close("has the address of " + self);
        return;
      }
      mesh.changed(session.peer());
      tellProbed(session);
      sendValues(session.peer());
    });
  }

  @Override
  public void onClosed(Session session, String why) {
    sessions.remove(session.peer(), session);
    loop.execute(() -> {
      mesh.changed(session.peer());
      forget(session.peer());
    });
  }

  @Override
  public void onFrame(Session session, TrafficClass trafficClass, ByteBuf frame) {
    if (trafficClass != TrafficClass.CONTROL) {
      return;
    }
    try {
      MemberFrame decoded = MemberFrameCodec.read(ByteBufUtil.getBytes(frame));
      loop.execute(() -> handle(session.peer(), decoded));
    } catch (IOException e) {
      LOG.warn("A control frame from {} is dropped: {}", session.peer(), e.getMessage());
    }
  }

  private void handle(NodeId peer, MemberFrame frame) {
    failedProbes.answered(peer);
    switch (frame) {
      case MemberFrame.Values(VersionedNodeValues values) -> published.learn(peer, values);
      case MemberFrame.ValuesWanted() -> sendValues(peer);
      case MemberFrame.Rumour rumour -> {
        if (members.contains(peer) && !rumour.origin().equals(self) && isKnown(rumour.origin())) {
          published.learn(rumour.origin(), rumour.published());
          swim().received(peer, rumour);
        }
      }
      case MemberFrame.Probe probe -> {
        swim().received(probe);
        if (probe.phase() == ProbePhase.ACK
            && probe.issuer().isEmpty()
            && !probe.to().equals(peer)) {
          mesh.answeredIndirectly(probe.to(), probeInterval);
        }
        if (probe.version() > published.of(peer).version()) { // this node has missed a rumour
          send(peer, new MemberFrame.ValuesWanted());
        }
      }
    }
  }

  /// Ends the membership.
  @Override
  public void close() {
    loop.end();
  }
}
