package dev.talma.cluster.internal.membership;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.membership.MemberFrame.Probe;
import dev.talma.cluster.internal.membership.MemberFrame.Rumour;
import io.scalecube.cluster.Member;
import io.scalecube.cluster.fdetector.FailureDetectorConfig;
import io.scalecube.cluster.fdetector.FailureDetectorImpl;
import io.scalecube.cluster.gossip.GossipConfig;
import io.scalecube.cluster.gossip.GossipProtocolImpl;
import io.scalecube.cluster.membership.MemberStatus;
import io.scalecube.cluster.membership.MembershipEvent;
import io.scalecube.cluster.transport.api.Message;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import reactor.core.publisher.Sinks;

/// Runs ScaleCube's SWIM probes and its gossip among the members of the view. ScaleCube's own
/// membership protocol does not run: see docs/adr/0033.
///
/// *Threading*: only the thread of [MembershipEventLoop] calls the constructor and the methods.
final class Swim {
  /// The time between two rounds of gossip.
  private static final Duration GOSSIP_INTERVAL = Duration.ofMillis(100);

  private final NodeId self;
  private final SwimTransport transport;
  private final GossipProtocolImpl gossip;
  private final Sinks.Many<MembershipEvent> changes =
      Sinks.unsafe().many().multicast().directBestEffort();

  /// For each other member, its newest rumour.
  private final Map<NodeId, Newest> members = new HashMap<>();

  /// ScaleCube remembers each gap in the numbers of a member's rumours, and a rumour that a newer
  /// one has replaced leaves a gap for ever. So this node numbers the rumours as they arrive.
  private record Newest(long version, long number) {}

  /// Begins to probe.
  ///
  /// @param interval the time between two probes
  /// @param out sends a frame, if there is a session
  /// @param version returns the version of the values that this node has published
  /// @param probed gets the member of each probe, and whether it has answered
  Swim(
      NodeId self,
      MembershipEventLoop loop,
      Duration interval,
      BiConsumer<NodeId, MemberFrame> out,
      LongSupplier version,
      BiConsumer<NodeId, Boolean> probed) {
    this.self = self;
    this.transport = new SwimTransport(self, out, version);
    Member local = SwimTransport.member(self);
    var scheduler = new ScaleCubeScheduler(loop);
    var events = changes.asFlux().onBackpressureBuffer();
    int millis = Math.toIntExact(interval.toMillis());
    var probes = new FailureDetectorConfig().pingInterval(millis).pingTimeout(millis / 2);
    var detector = new FailureDetectorImpl(local, transport, events, probes, scheduler);
    var _ =
        detector
            .listen()
            .subscribe(result ->
                loop.execute( // so that an exception cannot end the subscription
                    () ->
                        probed.accept(
                            SwimTransport.node(result.member()),
                            result.status() == MemberStatus.ALIVE)));
    // One repetition misses a member now and then. Probes repair that with fewer messages.
    var rounds = new GossipConfig().gossipInterval(GOSSIP_INTERVAL.toMillis()).gossipRepeatMult(1);
    this.gossip = new GossipProtocolImpl(local, transport, events, rounds, scheduler);
    detector.start();
    gossip.start();
  }

  void add(NodeId member) {
    if (members.putIfAbsent(member, new Newest(0, 0)) == null) {
      var _ =
          changes.tryEmitNext(MembershipEvent.createAdded(SwimTransport.member(member), null, 0));
    }
  }

  void remove(NodeId member) {
    if (members.remove(member) != null) {
      var _ =
          changes.tryEmitNext(MembershipEvent.createRemoved(SwimTransport.member(member), null, 0));
    }
  }

  /// Begins to spread the values of this node.
  void spread(VersionedNodeValues own) {
    var _ = gossip.spread(Message.fromData(new Rumour(self, own))).subscribe();
  }

  void received(Probe probe) {
    transport.received(probe);
  }

  /// Passes a rumour on, unless it is out of date, or its origin is no other member.
  void received(NodeId sender, Rumour rumour) {
    long version = rumour.published().version();
    Newest newest =
        members.computeIfPresent(
            rumour.origin(),
            (_, last) -> version > last.version ? new Newest(version, last.number + 1) : last);
    if (newest != null && newest.version == version) {
      transport.received(sender, rumour, newest.number);
    }
  }
}
