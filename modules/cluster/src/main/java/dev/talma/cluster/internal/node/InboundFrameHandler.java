package dev.talma.cluster.internal.node;

import dev.talma.ActorRef;
import dev.talma.ExitReason;
import dev.talma.TalmaException;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.link.MessageFrameCodec;
import dev.talma.cluster.internal.link.NodeLog;
import dev.talma.cluster.internal.link.NodeMessage;
import dev.talma.cluster.internal.link.PeerLink;
import dev.talma.cluster.internal.link.RemoteAskId;
import dev.talma.cluster.internal.link.RemoteEnvelope;
import dev.talma.cluster.internal.link.RemoteTarget;
import dev.talma.cluster.internal.link.SenderReplies;
import dev.talma.cluster.internal.remoting.ExportedActors;
import dev.talma.cluster.internal.remoting.PendingRemoteAsks;
import dev.talma.cluster.internal.sharding.EnvelopeDispatcher;
import dev.talma.cluster.internal.sharding.NamedActorRouter;
import dev.talma.cluster.internal.sharding.NamedRoute;
import dev.talma.cluster.internal.sharding.PlacementDriver;
import dev.talma.cluster.internal.sharding.ShardEnvelope;
import dev.talma.codec.format.types.ByteInput;
import dev.talma.codec.format.types.MalformedException;
import dev.talma.durable.ReusedIdException;
import dev.talma.observation.DeadLetter;
import dev.talma.plumbing.SystemMessage;
import dev.talma.remote.AskFailure;
import dev.talma.remote.RoutableEnvelope;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Handles the frames that other nodes send. If this node does not understand a frame, it refuses
/// and counts the frame. If the frame contains a request, the asker gets a failure. Other frames
/// are not affected.
final class InboundFrameHandler {
  private final EnvelopeDispatcher dispatcher;
  private final PendingRemoteAsks pendingAsks;
  private final ExportedActors exportedActors;
  private final NamedActorRouter router;
  private final PlacementDriver driver;

  InboundFrameHandler(
      EnvelopeDispatcher dispatcher,
      PendingRemoteAsks pendingAsks,
      ExportedActors exportedActors,
      NamedActorRouter router,
      PlacementDriver driver) {
    this.dispatcher = dispatcher;
    this.pendingAsks = pendingAsks;
    this.exportedActors = exportedActors;
    this.router = router;
    this.driver = driver;
  }

  void received(PeerLink link, ByteInput frame) {
    dispatcher.traffic().received();
    try {
      arrived(link, MessageFrameCodec.read(link, frame));
    } catch (MalformedException e) {
      refused(link, String.valueOf(e.getMessage()));
    } catch (RuntimeException | Error e) { // only this message is refused; the connection stays
      NodeLog.failed(link.peer(), e);
      refused(link, String.valueOf(e));
    }
  }

  private void refused(PeerLink link, String why) {
    dispatcher.traffic().refused();
    NodeLog.refused(link.peer(), why);
  }

  private void arrived(PeerLink link, MessageFrameCodec.Arrival arrival) {
    switch (arrival) {
      case MessageFrameCodec.Arrival.OfEnvelope(
              RemoteEnvelope remoteEnvelope,
              NodeId source,
              boolean moved) -> {
        switch (remoteEnvelope.target()) {
          case RemoteTarget.Named named ->
              handleEnvelope(link, named, remoteEnvelope, source, moved);
          case RemoteTarget.Single unnamed -> handleEnvelope(link, unnamed, remoteEnvelope);
        }
      }
      case MessageFrameCodec.Arrival.OfState(
              RemoteTarget.Named target,
              Object state,
              boolean moved) ->
          router.arrived(
              link.peer(), new ShardEnvelope.OfState(router.route(target), state), moved);
      case MessageFrameCodec.Arrival.OfNodeMessage(NodeMessage nodeMessage) ->
          handleNodeMessage(link, nodeMessage);
      case MessageFrameCodec.Arrival.OfAnswer(long correlation, ByteInput in) ->
          answer(link, correlation, in);
      case MessageFrameCodec.Arrival.OfReusedId(long correlation, String why, ByteInput in) ->
          failAsReused(link, correlation, why, in);
      case MessageFrameCodec.Arrival.Unreadable(
              RemoteTarget target,
              Optional<RemoteAskId> askId,
              var why) -> {
        refused(link, target.path() + ": " + why.getMessage());
        askId.ifPresent(asked -> dispatcher.encoder().fail(asked, new AskFailure.Failed(why)));
      }
    }
  }

  private void handleEnvelope(
      PeerLink link,
      RemoteTarget.Named target,
      RemoteEnvelope remoteEnvelope,
      NodeId source,
      boolean moved) {
    NamedRoute to;
    try {
      to = router.route(target);
    } catch (MalformedException unknown) {
      refused(link, String.valueOf(unknown.getMessage()));
      remoteEnvelope.taken().run();
      remoteEnvelope
          .askId()
          .ifPresent(askId -> dispatcher.encoder().fail(askId, new AskFailure.Failed(unknown)));
      return;
    }
    if (fits(remoteEnvelope, to.type().protocol()::isInstance)) {
      router.arrived(
          link.peer(),
          new ShardEnvelope.OfMessage(to, dispatcher.toRoutable(remoteEnvelope), source),
          moved);
    } else {
      rejectWrongProtocol(link, remoteEnvelope, router.handle(target).ref());
    }
  }

  /// Returns whether a message belongs to the protocol of its actor.
  private static boolean fits(RemoteEnvelope remoteEnvelope, Predicate<Object> takes) {
    return switch (remoteEnvelope.kind()) {
      case MESSAGE -> takes.test(remoteEnvelope.message());
      case SYSTEM_MESSAGE ->
          remoteEnvelope.message() instanceof SystemMessage message
              && (message.carried() == message || takes.test(message.carried()));
      default -> true;
    };
  }

  /// Refuses a message that does not belong to the protocol of its actor.
  private void rejectWrongProtocol(
      PeerLink link, RemoteEnvelope remoteEnvelope, ActorRef<?> target) {
    reject(
        link,
        remoteEnvelope,
        target,
        new MalformedException(
            remoteEnvelope.message().getClass().getName()
                + " is no message that "
                + target
                + " takes"));
  }

  private void reject(
      PeerLink link, RemoteEnvelope remoteEnvelope, ActorRef<?> target, MalformedException why) {
    refused(link, String.valueOf(why.getMessage()));
    dispatcher
        .toRoutable(remoteEnvelope)
        .reportUndeliverable(target, DeadLetter.Reason.NOT_UNDERSTOOD, new AskFailure.Failed(why));
  }

  private void handleEnvelope(PeerLink link, RemoteTarget.Single target, RemoteEnvelope arrived) {
    ActorRef<?> here = exportedActors.find(target).orElse(null);
    RemoteEnvelope remoteEnvelope = arrived;
    if (here != null && arrived.message() instanceof SenderReplies.Packed packed) {
      try {
        Set<Class<?>> declared = exportedActors.declaredProtocols(here);
        remoteEnvelope =
            arrived.withMessage(dispatcher.encoder().senderReplies.unpack(link, packed, declared));
      } catch (MalformedException unreadable) {
        reject(link, arrived, here, unreadable);
        return;
      }
    }
    if (here != null && !fits(remoteEnvelope, message -> exportedActors.takes(target, message))) {
      rejectWrongProtocol(link, remoteEnvelope, here);
      return;
    }
    RoutableEnvelope envelope = dispatcher.toRoutable(remoteEnvelope);
    if (here == null || !dispatcher.deliver(envelope, here, link.peer())) {
      EnvelopeDispatcher.ended(envelope, here == null ? exportedActors.ended(target) : here);
    }
  }

  private void handleNodeMessage(PeerLink link, NodeMessage nodeMessage) {
    switch (nodeMessage) {
      case NodeMessage.Watch(RemoteTarget.Named named, boolean starts) ->
          router.watches().begin(named, link.peer(), starts);
      case NodeMessage.Watch(RemoteTarget.Single unnamed, _) ->
          exportedActors.begin(unnamed, link.peer());
      case NodeMessage.Unwatch(RemoteTarget.Named named, boolean moved) ->
          router.watches().end(named, link.peer(), moved);
      case NodeMessage.Unwatch(RemoteTarget.Single unnamed, _) ->
          exportedActors.end(unnamed, link.peer());
      case NodeMessage.Busy(RemoteTarget target, boolean busy) -> link.busy(target, busy);
      case NodeMessage.Full(boolean isFull) -> router.onFull(link, isFull);
      case NodeMessage.Ended(RemoteTarget.Named named, ExitReason reason) ->
          router.watches().heard(named, link.peer(), reason);
      case NodeMessage.Ended(RemoteTarget.Single unnamed, ExitReason reason) ->
          exportedActors.ended(link.peer(), unnamed, reason);
      case NodeMessage.Failure(long correlation, AskFailure failure) ->
          pendingAsks.failed(correlation, link.peer(), failure);
      case NodeMessage.AskMoved(long correlation, var responder) ->
          pendingAsks.moved(correlation, link.peer(), responder);
      case NodeMessage.Placement(var message) -> driver.onMessage(link, message);
      case NodeMessage.OfDetour(var detour) -> router.received(link, detour);
      case NodeMessage.OfNameQuery(var query) -> router.runningActorQuery().received(link, query);
      case NodeMessage.Answer _, NodeMessage.ReusedId _ -> throw new AssertionError(nodeMessage);
    }
  }

  private void failAsReused(PeerLink link, long correlation, String why, ByteInput in) {
    Optional<Class<?>> request = pendingAsks.request(correlation);
    if (request.isEmpty()) {
      return; // the asker does not wait any more
    }
    ReusedIdException reused;
    try {
      Object reply = link.codec().readReply(request.get(), in, link.refCodec());
      reused = new ReusedIdException(why, Optional.of(reply), Optional.empty());
    } catch (TalmaException unreadable) {
      reused = new ReusedIdException(why, Optional.empty(), Optional.of(unreadable));
    }
    pendingAsks.failed(correlation, link.peer(), new AskFailure.Failed(reused));
  }

  private void answer(PeerLink link, long correlation, ByteInput in) {
    Optional<Class<?>> request = pendingAsks.request(correlation);
    if (request.isEmpty()) {
      return; // the asker does not wait any more
    }
    try {
      pendingAsks.answered(
          correlation, link.peer(), link.codec().readReply(request.get(), in, link.refCodec()));
    } catch (TalmaException e) {
      refused(link, String.valueOf(e.getMessage()));
      pendingAsks.failed(correlation, link.peer(), new AskFailure.Failed(e));
    }
  }
}
