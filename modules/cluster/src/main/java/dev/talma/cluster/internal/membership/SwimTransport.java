package dev.talma.cluster.internal.membership;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.membership.MemberFrame.Probe;
import dev.talma.cluster.internal.membership.MemberFrame.ProbePhase;
import dev.talma.cluster.internal.membership.MemberFrame.Rumour;
import io.scalecube.cluster.Member;
import io.scalecube.cluster.fdetector.FailureDetectorImpl;
import io.scalecube.cluster.fdetector.TalmaPings;
import io.scalecube.cluster.gossip.GossipProtocolImpl;
import io.scalecube.cluster.gossip.TalmaGossips;
import io.scalecube.cluster.transport.api.Message;
import io.scalecube.cluster.transport.api.Transport;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.core.publisher.Sinks;

/// Carries the messages of ScaleCube over the sessions of this node, each as a [MemberFrame].
/// ScaleCube's id and address of a member are both its [NodeId]. So a message never reaches another
/// process at the same network address.
///
/// *Threading*: only the thread of [MembershipEventLoop] calls the methods.
final class SwimTransport implements Transport {
  /// Separates the name and the incarnation of a node. The handshake refuses it in both.
  private static final char SEPARATOR = '\n';

  private static final Map<ProbePhase, String> QUALIFIERS =
      Map.of(
          ProbePhase.PING, FailureDetectorImpl.PING,
          ProbePhase.PING_REQUEST, FailureDetectorImpl.PING_REQ,
          ProbePhase.ACK, FailureDetectorImpl.PING_ACK);

  private final NodeId self;
  private final BiConsumer<NodeId, MemberFrame> out;
  private final LongSupplier version;
  private final Sinks.Many<Message> in = Sinks.unsafe().many().multicast().directBestEffort();

  /// The requests that wait for an answer, by the id of their probe. The indirect requests of a
  /// probe have the same id, so the first answer serves all of them.
  private final Map<String, List<MonoSink<Message>>> requests = new HashMap<>();

  /// @param out sends a frame, if there is a session
  /// @param version returns the version of the values that this node has published
  SwimTransport(NodeId self, BiConsumer<NodeId, MemberFrame> out, LongSupplier version) {
    this.self = self;
    this.out = out;
    this.version = version;
  }

  static Member member(NodeId node) {
    String id = node.name() + SEPARATOR + node.incarnation();
    return new Member(id, node.name(), id, "talma");
  }

  static NodeId node(Member member) {
    return node(member.id());
  }

  private static NodeId node(String id) {
    int separator = id.indexOf(SEPARATOR);
    return new NodeId(id.substring(0, separator), id.substring(separator + 1));
  }

  // --- from other nodes

  void received(Probe probe) {
    String id = probe.id().toString();
    var content =
        new TalmaPings.Content(
            member(probe.from()), member(probe.to()), probe.issuer().map(SwimTransport::member));
    Message message = TalmaPings.message(qualifier(probe.phase()), id, content);
    if (probe.phase() == ProbePhase.ACK && probe.issuer().isEmpty()) {
      List.copyOf(requests.getOrDefault(id, List.of())).forEach(each -> each.success(message));
    } else {
      var _ = in.tryEmitNext(message);
    }
  }

  /// @param number distinguishes the rumours of one origin
  void received(NodeId sender, Rumour rumour, long number) {
    String origin = member(rumour.origin()).id();
    var _ =
        in.tryEmitNext(
            TalmaGossips.message(member(sender).id(), origin, number, Message.fromData(rumour)));
  }

  private static String qualifier(ProbePhase phase) {
    return Objects.requireNonNull(QUALIFIERS.get(phase));
  }

  @Override
  public Flux<Message> listen() {
    return in.asFlux().onBackpressureBuffer();
  }

  // --- to other nodes

  @Override
  public Mono<Void> send(String address, Message message) {
    return Mono.fromRunnable(() -> sendNow(node(address), message));
  }

  @Override
  public Mono<Message> requestResponse(String address, Message request) {
    String id = request.correlationId();
    return Mono.create(answer -> {
      requests.computeIfAbsent(id, _ -> new ArrayList<>()).add(answer);
      answer.onDispose(() -> forget(id, answer));
      sendNow(node(address), request);
    });
  }

  private void forget(String id, MonoSink<Message> answer) {
    requests.computeIfPresent(id, (_, all) -> all.remove(answer) && all.isEmpty() ? null : all);
  }

  private void sendNow(NodeId to, Message message) {
    if (message.qualifier().equals(GossipProtocolImpl.GOSSIP_REQ)) {
      TalmaGossips.read(message).forEach(rumour -> out.accept(to, rumour.<Rumour>data()));
      return;
    }
    TalmaPings.Content content = TalmaPings.read(message);
    for (ProbePhase phase : ProbePhase.values()) {
      if (qualifier(phase).equals(message.qualifier())) {
        out.accept(
            to,
            new Probe(
                phase,
                UUID.fromString(message.correlationId()),
                node(content.from()),
                node(content.to()),
                content.issuer().map(SwimTransport::node),
                version.getAsLong()));
      }
    }
  }

  // --- the network has its own start and end

  @Override
  public String address() {
    return member(self).address();
  }

  @Override
  public Mono<Transport> start() {
    return Mono.just(this);
  }

  @Override
  public Mono<Void> stop() {
    return Mono.empty();
  }

  @Override
  public boolean isStopped() {
    return false;
  }
}
