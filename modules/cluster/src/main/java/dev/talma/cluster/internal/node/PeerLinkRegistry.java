package dev.talma.cluster.internal.node;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.coordination.AgreementDriver;
import dev.talma.cluster.internal.link.InboundFrameExecutor;
import dev.talma.cluster.internal.link.PeerLink;
import dev.talma.cluster.internal.link.PeerTypeCatalog;
import dev.talma.cluster.internal.link.ReliableChannel;
import dev.talma.cluster.internal.link.TypeCompatibilityCheck;
import dev.talma.cluster.internal.transport.ChannelResumeState;
import dev.talma.cluster.internal.transport.NetworkSettings.Room;
import dev.talma.cluster.internal.transport.Session;
import dev.talma.cluster.internal.transport.Session.TrafficClass;
import dev.talma.cluster.internal.transport.SessionListener;
import dev.talma.codec.format.types.ByteInput;
import dev.talma.codec.format.types.MalformedException;
import dev.talma.codec.format.wire.PeerCodec;
import dev.talma.codec.format.wire.SerializableTypeRegistry;
import dev.talma.jdbc.WarmUp;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiFunction;
import org.slf4j.Logger;

/// Creates a [PeerLink] for each other node, and keeps it across sessions until the node is lost. A
/// node is lost when it is removed from the members, or when it has forgotten this node. A node
/// that is no member is lost when its session ends.
///
/// *Threading*: the threads of the network pass control frames to the membership and the agreement.
/// They put each other frame into the [InboundFrameExecutor] of its sender, without handling it.
/// That executor handles these frames, and also the loss of the node.
///
/// *Invariant*: [Events#onLinkOpened] happens-before the first frame of a link is handled, and no
/// frame of the link is handled after [Events#onPeerLost].
final class PeerLinkRegistry implements SessionListener {

  private final Logger log = WarmUp.logger("dev.talma.cluster");
  private final SerializableTypeRegistry schema;
  private final Room limits;
  private final TypeCompatibilityCheck typeCheck;
  private final BiFunction<ReliableChannel, PeerCodec, PeerLink> linkFactory;
  private final InboundFrameHandler inbound;
  private final SessionListener membership;
  private final AgreementDriver views;
  private final Events events;
  private final ConcurrentMap<NodeId, Contact> contacts = new ConcurrentHashMap<>();
  private final ConcurrentMap<Session, Contact> bySession = new ConcurrentHashMap<>();

  /// The executor of each node. If a node comes back before its loss is handled, its new link has
  /// the same executor, so that the loss is handled first.
  private final ConcurrentMap<NodeId, InboundFrameExecutor> executors = new ConcurrentHashMap<>();

  /// A link, and the executor that handles its frames.
  ///
  /// @param mismatches the differences between the actor types of the two nodes
  private record Contact(
      PeerLink link,
      InboundFrameExecutor executor,
      List<TypeCompatibilityCheck.Mismatch> mismatches) {}

  /// The number of the next new channel. The number changes when a node is lost, so that the new
  /// channel to that node has another number than the old channel.
  private volatile long nextId = newId();

  /// Listens for the beginning and the end of links. The [InboundFrameExecutor] of the other node
  /// calls the methods.
  interface Events {
    /// Reports a new link, before the first frame of the other node is handled.
    void onLinkOpened(PeerLink link);

    /// Reports that the other node is lost, after the frames that had arrived from it were handled.
    void onPeerLost(PeerLink link);
  }

  /// @param limits how many frames and bytes may wait for a node without a session
  PeerLinkRegistry(
      SerializableTypeRegistry schema,
      Room limits,
      TypeCompatibilityCheck typeCheck,
      BiFunction<ReliableChannel, PeerCodec, PeerLink> linkFactory,
      InboundFrameHandler inbound,
      SessionListener membership,
      AgreementDriver views,
      Events events) {
    this.schema = schema;
    this.limits = limits;
    this.typeCheck = typeCheck;
    this.linkFactory = linkFactory;
    this.inbound = inbound;
    this.membership = membership;
    this.views = views;
    this.events = events;
  }

  @Override
  public ChannelResumeState resumeState(NodeId peer) {
    Contact contact = contacts.get(peer);
    return contact == null
        ? new ChannelResumeState(nextId, 0, 0)
        : contact.link.channel().resumeState();
  }

  private static long newId() {
    return ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
  }

  @Override
  public boolean forwards(NodeId from, Address to) {
    return views
        .view()
        .filter(view -> view.contains(from))
        .filter(view -> view.members().stream().anyMatch(each -> each.address().equals(to)))
        .isPresent();
  }

  @Override
  public void onOpened(Session session) {
    NodeId peer = session.peer();
    Contact contact = contacts.get(peer);
    if (contact != null && contact.link.channel().isForgotten(session.peerResumeState())) {
      onPeerLost(peer, "it has forgotten this node");
      contact = null;
    } else if (contact == null && session.resumeState().peerId() != 0) {
      session.close("it was removed while it connected"); // the next session begins a new link
      return;
    }
    if (contact == null) {
      try {
        contact = createLink(session);
      } catch (MalformedException e) {
        log.error(
            "The connection with {} is closed, because its first message cannot be read: {}",
            peer,
            e.getMessage());
        session.close("its first message cannot be read");
        return;
      }
    }
    bySession.put(session, contact);
    List<Session.Frame> abandoned = contact.link.channel().withdraw(Session.Frame::isAbandoned);
    if (!abandoned.isEmpty()) {
      contact.executor.add(new ReliableChannel.Lost(abandoned, 0)::report);
    }
    switch (contact.link.channel().onSessionOpened(session)) {
      case RESUMED -> {
        membership.onOpened(session);
        views.opened(
            session, contact.mismatches.stream().noneMatch(TypeCompatibilityCheck.Mismatch::there));
      }
      case IS_LATE -> session.close("another connection has replaced it");
      case DIFFERS -> {
        String why = "the two nodes have counted different numbers of messages";
        session.close(why);
        onPeerLost(peer, why);
      }
    }
  }

  /// Creates the link for the first session with a node, with a codec for the types of that node.
  private Contact createLink(Session session) {
    NodeId peer = session.peer();
    PeerTypeCatalog catalog = PeerTypeCatalog.read(session.handshakeData());
    PeerCodec codec = schema.peer(catalog.table(), peer.name(), typeCheck.protocols(catalog));
    PeerLink link =
        linkFactory.apply(new ReliableChannel(peer, session.resumeState().id(), limits), codec);
    InboundFrameExecutor executor =
        executors.compute(
            peer,
            (_, present) -> {
              InboundFrameExecutor used =
                  present == null ? new InboundFrameExecutor(peer) : present;
              used.links++;
              return used;
            });
    List<TypeCompatibilityCheck.Mismatch> differences = typeCheck.compare(peer, catalog, codec);
    Contact contact = new Contact(link, executor, differences);
    contacts.put(peer, contact);
    executor.add(() -> {
      typeCheck.log(peer, differences);
      events.onLinkOpened(link);
    });
    return contact;
  }

  /// {@return why this node cannot join a cluster with another node; empty if it can, as far as the
  /// actor types of the two nodes are concerned}
  Optional<String> typeMismatch(NodeId peer) {
    Contact contact = contacts.get(peer);
    return contact == null
        ? Optional.empty()
        : contact.mismatches.stream()
            .filter(TypeCompatibilityCheck.Mismatch::here)
            .map(TypeCompatibilityCheck.Mismatch::why)
            .findFirst();
  }

  @Override
  public void onFrame(Session session, TrafficClass trafficClass, ByteBuf frame) {
    if (trafficClass == TrafficClass.CONTROL) {
      if (AgreementDriver.isFor(frame)) {
        views.received(session, frame);
      } else {
        membership.onFrame(session, trafficClass, frame);
      }
      return;
    }
    Contact contact = bySession.get(session);
    if (contact != null) {
      contact.link.channel().onFrameReceived();
      int length = frame.readableBytes();
      // this copies the bytes, except for a long frame, whose bytes already are an array of their
      // own
      ByteInput in = ByteInput.of(ByteBufUtil.getBytes(frame, frame.readerIndex(), length, false));
      contact.executor.add(() -> handle(session, contact.link, in, length));
    }
  }

  private void handle(Session session, PeerLink link, ByteInput in, int length) {
    if (link.hasEnded()) {
      return; // other nodes may run the named actors of the lost node by now
    }
    try {
      inbound.received(link, in);
    } finally {
      session.handled(length);
    }
  }

  @Override
  public void onCapacityAvailable(Session session) {
    Contact contact = bySession.get(session);
    if (contact != null) {
      contact.link.channel().resumeSending();
    }
  }

  @Override
  public boolean onUnconfirmed(Session session, List<Session.Frame> frames) {
    Contact contact = bySession.get(session);
    if (contact != null) {
      ReliableChannel.Lost lost = contact.link.channel().onSessionEnded(session, frames);
      contact.executor.add(lost::report);
    }
    return contact != null;
  }

  @Override
  public void onClosed(Session session, String why) {
    membership.onClosed(session, why);
    views.closed(session);
    Contact contact = bySession.remove(session);
    if (contact != null) {
      NodeId peer = session.peer();
      contact.executor.add(() -> log.info("The connection with {} has ended: {}", peer, why));
      if (views.view().filter(view -> view.contains(peer)).isEmpty()) {
        onPeerLost(peer, why);
      }
    }
  }

  /// Runs a task on the executor of a node, after the frames that have arrived from that node. Does
  /// nothing if there is no link with the node.
  void runAfterFrames(NodeId peer, Runnable task) {
    Contact contact = contacts.get(peer);
    if (contact != null) {
      contact.executor.add(task);
    }
  }

  /// Ends the link with a node permanently: closes its channel, and lets its executor report the
  /// lost frames and the loss of the node. If the node comes back, it gets a new link.
  ///
  /// @param why the reason, for the lost node
  void onPeerLost(NodeId peer, String why) {
    nextId = newId();
    Contact contact = contacts.remove(peer);
    if (contact != null) {
      ReliableChannel.Lost frames = contact.link.channel().close(why);
      contact.executor.add(() -> {
        contact.link.end();
        frames.report();
        events.onPeerLost(contact.link);
        var _ = executors.computeIfPresent(peer, (_, used) -> --used.links == 0 ? null : used);
      });
    }
  }

  /// Ends all links. The network must be closed already.
  void close() {
    contacts.keySet().forEach(peer -> onPeerLost(peer, "this node is closed"));
  }

  /// Returns whether the loss of all nodes is handled. On the thread of an [InboundFrameExecutor],
  /// the result is always true, because an executor must not wait for itself.
  boolean isTerminated() {
    return executors.isEmpty() || InboundFrameExecutor.isCurrent();
  }
}
