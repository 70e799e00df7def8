package dev.talma.cluster.internal.remoting;

import dev.talma.ActorRef;
import dev.talma.ExitReason;
import dev.talma.MailboxFullException;
import dev.talma.TalmaException;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.link.AskFailureCodec;
import dev.talma.cluster.internal.link.MessageFrameCodec;
import dev.talma.cluster.internal.link.NodeLog;
import dev.talma.cluster.internal.link.NodeMessage;
import dev.talma.cluster.internal.link.PeerLink;
import dev.talma.cluster.internal.link.PeerLinks;
import dev.talma.cluster.internal.link.RemoteAskId;
import dev.talma.cluster.internal.link.RemoteEnvelope;
import dev.talma.cluster.internal.link.RemoteTarget;
import dev.talma.cluster.internal.link.SenderReplies;
import dev.talma.cluster.internal.link.SystemMessageTypes;
import dev.talma.cluster.internal.link.TraceFields;
import dev.talma.cluster.internal.link.TrafficCounters;
import dev.talma.cluster.internal.transport.Session;
import dev.talma.durable.ReusedIdException;
import dev.talma.observation.DeadLetter;
import dev.talma.plumbing.Pauses;
import dev.talma.remote.AskFailure;
import dev.talma.remote.Gateway;
import dev.talma.remote.PendingReply;
import dev.talma.remote.RoutableEnvelope;
import dev.talma.spi.TimeSource;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// Encodes messages and signals for other nodes, and gives them to the network.
public final class OutboundEncoder {
  public final SenderReplies senderReplies = new SenderReplies();

  /// The first pause before a reply is tried again, if there is no connection with the asker's node
  /// yet. Each pause is twice as long as the pause before.
  private static final Duration PAUSE = Duration.ofMillis(10);

  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(4);

  private final NodeId self;
  private final PeerLinks links;
  private final PendingRemoteAsks pendingAsks;
  private final FrameSender frameSender;
  private final TrafficCounters traffic;
  private final Predicate<Throwable> isOwnShutdown;

  /// @param isOwnShutdown whether the shutdown of this node has caused an exception
  public OutboundEncoder(
      NodeId self,
      PeerLinks links,
      PendingRemoteAsks pendingAsks,
      FrameSender frameSender,
      TrafficCounters traffic,
      Predicate<Throwable> isOwnShutdown) {
    this.isOwnShutdown = isOwnShutdown;
    this.self = self;
    this.links = links;
    this.pendingAsks = pendingAsks;
    this.frameSender = frameSender;
    this.traffic = traffic;
  }

  public NodeId self() {
    return self;
  }

  public FrameSender frameSender() {
    return frameSender;
  }

  /// Sends a message or a signal to an actor of another node. May block.
  ///
  /// @throws TalmaException if the message or signal cannot be sent; nothing has changed in that
  ///   case
  public void send(PeerLink link, RoutableEnvelope envelope, ActorRef<?> ref, RemoteTarget target) {
    EncodedEnvelope encoded = write(link, envelope, ref, target);
    envelope.onEncoded(encoded.frame.countedBytes());
    if (envelope.ignoresLimits()) {
      frameSender.sendInTurn(link, () -> encoded.frame);
      return;
    }
    SenderBackPressure wait =
        new SenderBackPressure(this, envelope, ref, MailboxFullException::new);
    while (true) {
      boolean busy = link.isBusy(target) && encoded.kind.isMessage();
      Session.Offer offer = busy ? Session.Offer.FULL : offer(encoded);
      if (offer == Session.Offer.CLOSED) {
        lost(encoded);
      }
      if (offer != Session.Offer.FULL
          || !wait.pause(encoded, busy ? link.busyText() : frameSender.fullText(link))) {
        return;
      }
    }
  }

  /// An encoded message or signal. The bytes fit only one link, and are not sent yet. Until they
  /// are, the loss of the other node does not fail the ask. So this object can simply be dropped.
  public static final class EncodedEnvelope {
    private final PeerLink link;
    private final RoutableEnvelope.Kind kind;
    private final Asked asked;
    private final Session.Frame frame;
    private final boolean called;
    private boolean patient;

    private EncodedEnvelope(
        PeerLink link,
        RoutableEnvelope.Kind kind,
        Asked asked,
        Session.Frame frame,
        boolean called) {
      this.link = link;
      this.kind = kind;
      this.asked = asked;
      this.frame = frame;
      this.called = called;
      this.patient = FrameSender.isPatient(kind);
    }

    /// Returns whether the sender waits while the queue is long. After the wait, the signal is sent
    /// in any case.
    boolean isPatient() {
      return patient;
    }

    public boolean isFor(PeerLink there) {
      return link == there;
    }
  }

  /// The ask of a message that is sent to another node.
  ///
  /// @param askId empty if the message is no request
  /// @param own whether the reply comes to this node
  /// @param register adds an own ask to [PendingRemoteAsks]
  private record Asked(Optional<RemoteAskId> askId, boolean own, Runnable register) {
    static final Asked NOTHING = of(Optional.empty());

    /// {@return the ask of another node}
    static Asked of(Optional<RemoteAskId> given) {
      return new Asked(given, false, () -> {});
    }
  }

  /// Encodes a message or a signal for an actor of another node. Encoding calls code of the
  /// program, such as the accessors of records. So the caller must hold no lock.
  ///
  /// @param source the node of the sender
  /// @param handedOver true if this node forwards the message to an actor that has moved. In that
  ///   case, the other node has to reply to an ask, and no caller on this node can get an exception
  /// @param moved whether the message is sent together with the actor, and this node keeps a copy
  /// @throws TalmaException if the message or signal cannot be sent; nothing has changed in that
  ///   case
  public EncodedEnvelope write(
      PeerLink link,
      RoutableEnvelope envelope,
      ActorRef<?> ref,
      RemoteTarget target,
      NodeId source,
      boolean handedOver,
      boolean moved) {
    RoutableEnvelope.Kind kind = envelope.kind();
    Asked asked = asked(link, envelope, ref, handedOver);
    boolean hasReason = kind == RoutableEnvelope.Kind.STOP || kind == RoutableEnvelope.Kind.EXIT;
    Object message = kind.isMessage() ? envelope.message() : "";
    boolean mayBeReply =
        kind == RoutableEnvelope.Kind.MESSAGE
            && target instanceof RemoteTarget.Single
            && asked.askId.isEmpty();
    RemoteEnvelope remoteEnvelope =
        new RemoteEnvelope(
            kind,
            target,
            envelope.from(),
            mayBeReply ? senderReplies.pack(link, message) : message,
            asked.askId,
            hasReason ? Optional.of(envelope.reason()) : Optional.empty(),
            trace(envelope, ref));
    byte[] bytes = MessageFrameCodec.envelope(link, remoteEnvelope, source, moved, self);
    Session.Frame frame =
        moved
            ? new NodeMessageFrame(bytes, traffic)
            : new EnvelopeFrame(
                bytes,
                bytes.length - TraceFields.uncountedBytes(remoteEnvelope.trace()),
                envelope,
                ref,
                target,
                source,
                traffic,
                () -> takeBack(asked));
    return new EncodedEnvelope(link, kind, asked, frame, !handedOver);
  }

  /// {@return the trace of a message; empty if the other node would refuse the trace}
  private static Map<String, String> trace(RoutableEnvelope envelope, ActorRef<?> ref) {
    Map<String, String> fields = envelope.traceFields(ref);
    return fields.size() > TraceFields.MAX_FIELDS ? Map.of() : fields;
  }

  /// As [#write(PeerLink, RoutableEnvelope, ActorRef, RemoteTarget, NodeId, boolean, boolean)], for
  /// a message that an actor of this node sends.
  public EncodedEnvelope write(
      PeerLink link, RoutableEnvelope envelope, ActorRef<?> ref, RemoteTarget target) {
    return write(link, envelope, ref, target, self, false, false);
  }

  /// Sends an encoded message without waiting. If the result is `CLOSED`, the caller has to call
  /// [#lost].
  public Session.Offer offer(EncodedEnvelope encoded) {
    if (encoded.patient && encoded.link.channel().isLong()) {
      return Session.Offer.FULL;
    }
    encoded.asked.register.run();
    if (frameSender.isSure(encoded.kind, encoded.called)) {
      sendSurely(encoded.link, encoded.frame);
      return Session.Offer.ACCEPTED;
    }
    Session.Offer offer = Session.Offer.FULL;
    try {
      offer = frameSender.offer(encoded.link, encoded.frame);
    } finally {
      if (offer == Session.Offer.FULL) {
        boolean _ = takeBack(encoded.asked);
      }
    }
    if (offer == Session.Offer.ACCEPTED) {
      handedOver(encoded);
    }
    return offer;
  }

  /// Waits, up to a limit, until the queue is shorter.
  void await(EncodedEnvelope encoded) {
    Gateway.prepareToBlock();
    encoded.patient =
        encoded.link.channel().awaitShorter(frameSender.outbound().patience().toNanos());
  }

  /// Reports that an encoded message was lost, because the other node is lost.
  public void lost(EncodedEnvelope encoded) {
    encoded.frame.lost();
    handedOver(encoded);
  }

  /// Takes back the messages and signals for named actors that wait in the queue of a link, and
  /// were never sent. This method calls no code of the program. {@return them, in order}
  ///
  /// @param selected selects the actors
  public List<UnsentEnvelope> withdraw(PeerLink link, Predicate<RemoteTarget.Named> selected) {
    return link
        .channel()
        .withdraw(frame ->
            frame instanceof EnvelopeFrame envelopeFrame
                && envelopeFrame.address() instanceof RemoteTarget.Named named
                && selected.test(named))
        .stream()
        .map(frame -> ((EnvelopeFrame) frame).withdrawn())
        .toList();
  }

  /// Returns whether an envelope is a request whose asker has stopped waiting.
  public static boolean isAbandoned(RoutableEnvelope envelope) {
    return envelope.ask().filter(ask -> !ask.isOpen()).isPresent();
  }

  /// Reports that a request is not sent, because its asker has stopped waiting.
  public static void abandoned(RoutableEnvelope envelope, ActorRef<?> ref) {
    envelope.reportUndeliverable(ref, DeadLetter.Reason.ABANDONED, new AskFailure.TimedOut());
  }

  /// Sends an encoded message or signal. If there is no room, the message or signal waits in the
  /// queue.
  public void sendSurely(EncodedEnvelope encoded) {
    encoded.asked.register.run();
    sendSurely(encoded.link, encoded.frame);
    handedOver(encoded);
  }

  private void sendSurely(PeerLink link, Session.Frame frame) {
    link.channel().send(frame);
    traffic.sent();
  }

  /// Encodes the state of an actor that moves. {@return a task that sends the state}
  public Runnable state(
      PeerLink link, RemoteTarget.Named target, Object state, Type type, boolean moved) {
    try {
      byte[] bytes =
          type instanceof Class
              ? MessageFrameCodec.state(link, target, state, moved)
              : MessageFrameCodec.state(link, target, state, type, moved);
      return () -> sendSurely(link, new NodeMessageFrame(bytes, traffic));
    } catch (TalmaException notSendable) {
      return () -> stateLost(target.path(), String.valueOf(notSendable.getMessage()));
    }
  }

  /// Logs and counts a state that could not be sent.
  public void stateLost(Object ref, String why) {
    traffic.lost();
    NodeLog.stateLost(ref, why);
  }

  /// Tells the asker's node that another node has to reply now.
  private void handedOver(EncodedEnvelope encoded) {
    if (!encoded.asked.own) {
      encoded.asked.askId.ifPresent(askId -> moved(askId, encoded.link.peer()));
    }
  }

  private void moved(RemoteAskId askId, NodeId responder) {
    if (askId.asker().equals(self)) {
      pendingAsks.moved(askId.correlation(), self, responder);
    } else {
      tell(askId.asker(), new NodeMessage.AskMoved(askId.correlation(), responder));
    }
  }

  private Asked asked(
      PeerLink link, RoutableEnvelope envelope, ActorRef<?> ref, boolean handedOver) {
    PendingReply ask = envelope.ask().orElse(null);
    if (ask == null) {
      return Asked.NOTHING;
    }
    Optional<RemoteAskId> given = handedOver ? given(ask) : Optional.empty();
    if (given.isPresent()) {
      return Asked.of(given);
    }
    long number = pendingAsks.nextNumber();
    Object message = envelope.message();
    Class<?> request = SystemMessageTypes.answeredAs(message);
    return new Asked(
        Optional.of(RemoteAskId.of(self, number, ask.nanosLeft())),
        true,
        () -> {
          ask.onRequestCopied(message.getClass());
          pendingAsks.register(number, ask, request, link.peer(), ref);
        });
  }

  /// {@return the id of an ask from another node; empty if this node must keep the id} This node
  /// keeps the id if the request was forwarded to several actors, because the asker's node expects
  /// the reply from one node.
  private static Optional<RemoteAskId> given(PendingReply ask) {
    return ask.origin().orElse(null) instanceof RemoteReplySender reply && ask.isSole()
        ? Optional.of(reply.askId())
        : Optional.empty();
  }

  /// Called if an envelope was not sent. {@return whether the asker must still get a failure}
  private boolean takeBack(Asked asked) {
    return !asked.own || pendingAsks.forget(asked.askId.orElseThrow().correlation());
  }

  /// Returns whether there is a link with a node. For this node itself, the result is always true.
  public boolean reaches(NodeId node) {
    return node.equals(self) || links.find(node).isPresent();
  }

  // --- node messages and answers

  /// Sends a node message to a node, without blocking.
  ///
  /// @return false if there is no link with the node
  public boolean tell(NodeId node, NodeMessage nodeMessage) {
    Optional<PeerLink> link = links.find(node);
    link.ifPresent(there -> sendSurely(there, frame(there, nodeMessage)));
    return link.isPresent();
  }

  /// Sends a [NodeMessage.Full] to a node.
  public void tellFull(PeerLink link, boolean isFull) {
    sendSurely(link, frame(link, new NodeMessage.Full(isFull)));
  }

  private Session.Frame frame(PeerLink link, NodeMessage nodeMessage) {
    byte[] bytes = MessageFrameCodec.nodeMessage(link, nodeMessage);
    return switch (nodeMessage) {
      case NodeMessage.Answer _,
          NodeMessage.ReusedId _,
          NodeMessage.Failure _,
          NodeMessage.Ended _ ->
          new NodeMessageFrame(bytes, traffic);
      case NodeMessage.Placement _,
          NodeMessage.OfDetour _,
          NodeMessage.OfNameQuery _,
          NodeMessage.Watch _,
          NodeMessage.Unwatch _,
          NodeMessage.Busy _,
          NodeMessage.Full _,
          NodeMessage.AskMoved _ ->
          new HousekeepingFrame(bytes);
    };
  }

  /// Sends the reply to an ask. If many messages wait for the node of the asker, and the thread may
  /// wait, this method first waits for room.
  void answer(RemoteAskId askId, Class<?> request, Object value) {
    answer(askId, request, value, PAUSE);
  }

  private void answer(RemoteAskId askId, Class<?> request, Object value, Duration pause) {
    if (askId.asker().equals(self)) {
      pendingAsks.answered(askId.correlation(), value);
      return;
    }
    Optional<PeerLink> link = links.find(askId.asker());
    if (link.isEmpty() && pause.compareTo(LONGEST_PAUSE) < 0 && askId.nanosLeft() > 0) {
      // the request may have come through another node, and the asker's node may be new
      Runnable again = () -> answer(askId, request, value, Pauses.next(pause, LONGEST_PAUSE));
      var _ = TimeSource.system().schedule(pause, () -> Thread.startVirtualThread(again));
      return;
    }
    if (link.isEmpty()) {
      traffic.lost();
      return;
    }
    NodeMessage nodeMessage = new NodeMessage.Answer(askId.correlation(), request, value);
    try {
      frameSender.sendInTurn(link.get(), () -> frame(link.get(), nodeMessage));
    } catch (TalmaException notSendable) {
      fail(askId, new AskFailure.Failed(notSendable));
    }
  }

  /// As [#fail(RemoteAskId, AskFailure)], but a [ReusedIdException] keeps its first reply, if that
  /// can be sent to the node of the asker.
  void fail(RemoteAskId askId, Class<?> request, AskFailure failure) {
    PeerLink link = links.find(askId.asker()).orElse(null);
    if (failure instanceof AskFailure.Failed(ReusedIdException reused)
        && reused.firstReply().isPresent()
        && link != null) {
      String why = String.valueOf(reused.getMessage());
      var message =
          new NodeMessage.ReusedId(askId.correlation(), why, request, reused.firstReply().get());
      try {
        sendSurely(link, frame(link, message));
        return;
      } catch (TalmaException notSendable) {
        // the asker still gets the exception
      }
    }
    fail(askId, failure);
  }

  /// Tells an asker that its ask has failed.
  public void fail(RemoteAskId askId, AskFailure failure) {
    if (askId.asker().equals(self)) {
      pendingAsks.failed(askId.correlation(), failure);
    } else {
      tell(askId.asker(), new NodeMessage.Failure(askId.correlation(), forOtherNode(failure)));
    }
  }

  /// For an asker on another node, the shutdown of this node is a lost node, and no failure of the actor.
  /// For example, a bike has forwarded a request when its node shuts down. `askOnce` then repeats the
  /// request for the bike's next node, and gets the reply.
  private AskFailure forOtherNode(AskFailure failure) {
    Throwable cause =
        switch (failure) {
          case AskFailure.Refused(TalmaException why) -> why;
          case AskFailure.Failed(Throwable why) -> why;
          case AskFailure.Stopped(_, ExitReason.Crashed(Throwable why)) -> why;
          default -> null;
        };
    return cause != null && isOwnShutdown.test(cause) ? AskFailureCodec.nodeClosed(self) : failure;
  }
}
