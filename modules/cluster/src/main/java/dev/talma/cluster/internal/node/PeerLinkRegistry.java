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
import dev.talma.codec.format.wire.WireSchema;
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
/// They only put all other frames into the [InboundFrameExecutor] of the other node. That executor
/// handles these frames, and also the loss of the node.
///
/// *Invariant*: [Events#opened] happens-before the first frame of a link is handled, and no frame
/// of the link is handled after [Events#lost].
final class PeerLinkRegistry implements SessionListener {

  private final Logger log = WarmUp.logger("dev.talma.cluster");
  private final WireSchema schema;
  private final Room room;
  private final TypeCompatibilityCheck misfits;
  private final BiFunction<ReliableChannel, PeerCodec, PeerLink> linking;
  private final InboundFrameHandler inbound;
  private final SessionListener membership;
  private final AgreementDriver views;
  private final Events events;
  private final ConcurrentMap<NodeId, Contact> contacts = new ConcurrentHashMap<>();
  private final ConcurrentMap<Session, Contact> bySession = new ConcurrentHashMap<>();

  /// The executor of each node. If a node comes back before its loss is handled, its new link has
  /// the same executor, so that the loss is handled first.
  private final ConcurrentMap<NodeId, InboundFrameExecutor> readers = new ConcurrentHashMap<>();

  /// A link, and the executor that handles its frames.
  ///
  /// @param misfits the differences between the actor types of the two nodes
  private record Contact(
      PeerLink link, InboundFrameExecutor reader, List<TypeCompatibilityCheck.Misfit> misfits) {}

  /// The number of the next new channel. The number changes when a node is lost, so that the new
  /// channel to that node has another number than the old channel.
  private volatile long nextId = newId();

  /// Listens for the beginning and the end of links. The [InboundFrameExecutor] of the other node
  /// calls the methods.
  interface Events {
    /// Reports a new link, before the first frame of the other node is handled.
    void opened(PeerLink link);

    /// Reports that the other node is lost, after the frames that had arrived from it were handled.
    void lost(PeerLink link);
  }

  /// @param room how many frames and bytes may wait for a node without a session
  PeerLinkRegistry(
      WireSchema schema,
      Room room,
      TypeCompatibilityCheck misfits,
      BiFunction<ReliableChannel, PeerCodec, PeerLink> linking,
      InboundFrameHandler inbound,
      SessionListener membership,
      AgreementDriver views,
      Events events) {
    this.schema = schema;
    this.room = room;
    this.misfits = misfits;
    this.linking = linking;
    this.inbound = inbound;
    this.membership = membership;
    this.views = views;
    this.events = events;
  }

  @Override
  public ChannelResumeState pipe(NodeId peer) {
    Contact contact = contacts.get(peer);
    return contact == null ? new ChannelResumeState(nextId, 0, 0) : contact.link.channel().state();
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
  public void opened(Session session) {
    NodeId peer = session.peer();
    Contact contact = contacts.get(peer);
    if (contact != null && contact.link.channel().isForgotten(session.peerPipe())) {
      lost(peer, "it has forgotten this node");
      contact = null;
    } else if (contact == null && session.pipe().peerId() != 0) {
      session.close("it was removed while it connected"); // the next session begins a new link
      return;
    }
    if (contact == null) {
      try {
        contact = begin(session);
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
      contact.reader.add(new ReliableChannel.Lost(abandoned, 0)::report);
    }
    switch (contact.link.channel().opened(session)) {
      case FITS -> {
        membership.opened(session);
        views.opened(
            session, contact.misfits.stream().noneMatch(TypeCompatibilityCheck.Misfit::there));
      }
      case IS_LATE -> session.close("another connection has replaced it");
      case DIFFERS -> {
        String why = "the two nodes have counted different numbers of messages";
        session.close(why);
        lost(peer, why);
      }
    }
  }

  /// Creates the link for the first session with a node, with a codec for the types of that node.
  private Contact begin(Session session) {
    NodeId peer = session.peer();
    PeerTypeCatalog catalog = PeerTypeCatalog.read(session.greeting());
    PeerCodec codec = schema.peer(catalog.table(), peer.name());
    PeerLink link = linking.apply(new ReliableChannel(peer, session.pipe().id(), room), codec);
    InboundFrameExecutor reader =
        readers.compute(
            peer,
            (_, present) -> {
              InboundFrameExecutor used =
                  present == null ? new InboundFrameExecutor(peer) : present;
              used.links++;
              return used;
            });
    List<TypeCompatibilityCheck.Misfit> differences = misfits.compare(peer, catalog, codec);
    Contact contact = new Contact(link, reader, differences);
    contacts.put(peer, contact);
    reader.add(
        () -> {
          misfits.log(peer, differences);
          events.opened(link);
        });
    return contact;
  }

  /// {@return why this node cannot join a cluster with another node; empty if it can, as far as the
  /// actor types of the two nodes are concerned}
  Optional<String> misfit(NodeId peer) {
    Contact contact = contacts.get(peer);
    return contact == null
        ? Optional.empty()
        : contact.misfits.stream()
            .filter(TypeCompatibilityCheck.Misfit::here)
            .map(TypeCompatibilityCheck.Misfit::why)
            .findFirst();
  }

  @Override
  public void received(Session session, TrafficClass trafficClass, ByteBuf frame) {
    if (trafficClass == TrafficClass.CONTROL) {
      if (AgreementDriver.isFor(frame)) {
        views.received(session, frame);
      } else {
        membership.received(session, trafficClass, frame);
      }
      return;
    }
    Contact contact = bySession.get(session);
    if (contact != null) {
      contact.link.channel().arrived();
      int length = frame.readableBytes();
      // this copies the bytes, except for a long frame, whose bytes already are an array of their
      // own
      ByteInput in = ByteInput.of(ByteBufUtil.getBytes(frame, frame.readerIndex(), length, false));
      contact.reader.add(() -> handle(session, contact.link, in, length));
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
  public void hasRoom(Session session) {
    Contact contact = bySession.get(session);
    if (contact != null) {
      contact.link.channel().proceed();
    }
  }

  @Override
  public boolean unconfirmed(Session session, List<Session.Frame> frames) {
    Contact contact = bySession.get(session);
    if (contact != null) {
      ReliableChannel.Lost lost = contact.link.channel().ended(session, frames);
      contact.reader.add(lost::report);
    }
    return contact != null;
  }

  @Override
  public void closed(Session session, String why) {
    membership.closed(session, why);
    views.closed(session);
    Contact contact = bySession.remove(session);
    if (contact != null) {
      NodeId peer = session.peer();
      contact.reader.add(() -> log.info("The connection with {} has ended: {}", peer, why));
      if (views.view().filter(view -> view.contains(peer)).isEmpty()) {
        lost(peer, why);
      }
    }
  }

  /// Runs a task on the executor of a node, after the frames that have arrived from that node. Does
  /// nothing if there is no link with the node.
  void afterFrames(NodeId peer, Runnable task) {
    Contact contact = contacts.get(peer);
    if (contact != null) {
      contact.reader.add(task);
    }
  }

  /// Ends the link with a node permanently: closes its channel, and lets its executor report the
  /// lost frames and the loss of the node. If the node comes back, it gets a new link.
  ///
  /// @param why the reason, for the lost node
  void lost(NodeId peer, String why) {
    nextId = newId();
    Contact contact = contacts.remove(peer);
    if (contact != null) {
      ReliableChannel.Lost frames = contact.link.channel().close(why);
      contact.reader.add(
          () -> {
            contact.link.end();
            frames.report();
            events.lost(contact.link);
            var _ = readers.computeIfPresent(peer, (_, used) -> --used.links == 0 ? null : used);
          });
    }
  }

  /// Ends all links. The network must be closed already.
  void close() {
    contacts.keySet().forEach(peer -> lost(peer, "this node is closed"));
  }

  /// Returns whether the loss of all nodes is handled. On the thread of an [InboundFrameExecutor],
  /// the result is always true, because an executor must not wait for itself.
  boolean isOver() {
    return readers.isEmpty() || InboundFrameExecutor.isCurrent();
  }
}
