package dev.talma.cluster.internal.sharding;

import dev.talma.ActorRef;
import dev.talma.ExitReason;
import dev.talma.TalmaException;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.link.PeerLink;
import dev.talma.cluster.internal.link.RemoteAskId;
import dev.talma.cluster.internal.link.RemoteEnvelope;
import dev.talma.cluster.internal.link.RemoteTarget;
import dev.talma.cluster.internal.link.SystemMessageTypes;
import dev.talma.cluster.internal.link.TrafficCounters;
import dev.talma.cluster.internal.remoting.OutboundEncoder;
import dev.talma.cluster.internal.remoting.RemoteReplySender;
import dev.talma.observation.DeadLetter;
import dev.talma.remote.AskFailure;
import dev.talma.remote.Gateway;
import dev.talma.remote.RoutableEnvelope;
import java.util.Optional;

/// Delivers, forwards or refuses a message or signal when the node of the receiver is known. No
/// method blocks.
public final class EnvelopeDispatcher {
  private final Gateway gateway;
  private final OutboundEncoder encoder;
  private final TrafficCounters traffic;
  private final LinkedActorLocations linkedLocations = new LinkedActorLocations();

  public EnvelopeDispatcher(Gateway gateway, OutboundEncoder encoder, TrafficCounters traffic) {
    this.gateway = gateway;
    this.encoder = encoder;
    this.traffic = traffic;
  }

  Gateway gateway() {
    return gateway;
  }

  public OutboundEncoder encoder() {
    return encoder;
  }

  public TrafficCounters traffic() {
    return traffic;
  }

  LinkedActorLocations linkedLocations() {
    return linkedLocations;
  }

  /// {@return an envelope from another node, converted for an actor of this node}
  public RoutableEnvelope toRoutable(RemoteEnvelope remoteEnvelope) {
    boolean isSystem = remoteEnvelope.kind() == RoutableEnvelope.Kind.SYSTEM_MESSAGE;
    if (!remoteEnvelope.kind().isMessage()) {
      return gateway.signal(remoteEnvelope.kind(), remoteEnvelope.from(), remoteEnvelope.reason());
    }
    if (remoteEnvelope.askId().isEmpty()) {
      return gateway.message(
          remoteEnvelope.message(),
          remoteEnvelope.from(),
          isSystem,
          remoteEnvelope.trace(),
          remoteEnvelope.taken());
    }
    RemoteAskId askId = remoteEnvelope.askId().get();
    return gateway.request(
        remoteEnvelope.message(),
        remoteEnvelope.from(),
        isSystem,
        remoteEnvelope.trace(),
        remoteEnvelope.taken(),
        askId.nanosLeft(),
        new RemoteReplySender(
            askId, SystemMessageTypes.answeredAs(remoteEnvelope.message()), encoder));
  }

  /// Delivers an envelope to an actor of this node. {@return false if the actor has ended}
  ///
  /// @param source the node of the sender
  public boolean deliver(RoutableEnvelope envelope, ActorRef<?> here, NodeId source) {
    if (envelope.kind().isMessage()) {
      return source.equals(encoder.self())
          ? gateway.deliverAccepted(here, envelope)
          : gateway.deliver(here, envelope);
    }
    Optional<ActorRef<?>> from = envelope.from();
    boolean isLink = envelope.kind() == RoutableEnvelope.Kind.LINK;
    from.flatMap(this::named)
        .ifPresent(target -> {
          if (isLink) {
            linkedLocations.begin(here, target, source);
          } else {
            linkedLocations.end(here, target);
          }
        });
    boolean delivered = gateway.deliver(here, envelope);
    if (isLink && !encoder.reaches(source)) {
      // The node of the sender was lost before its request for a link arrived. If links arrived
      // earlier, their actors know of the loss already. So only this actor still needs a report of
      // the loss.
      exit(here, from.orElseThrow());
    }
    return delivered;
  }

  /// Ends the link of an actor of this node, because the connection with the other actor is lost.
  void exit(ActorRef<?> here, ActorRef<?> other) {
    boolean _ =
        gateway.deliver(
            here,
            gateway.signal(
                RoutableEnvelope.Kind.EXIT,
                Optional.of(other),
                Optional.of(ExitReason.noConnection())));
  }

  private Optional<RemoteTarget.Named> named(ActorRef<?> ref) {
    return gateway
        .route(ref)
        .filter(NamedRoute.class::isInstance)
        .map(route -> ((NamedRoute) route).target());
  }

  /// Called if the receiver has ended on this node.
  public static void ended(RoutableEnvelope envelope, ActorRef<?> former) {
    envelope.reportUndeliverable(
        former,
        DeadLetter.Reason.NO_PROCESS,
        new AskFailure.NoProcess(former, former.exitReason().orElse(ExitReason.noProcess())));
  }

  static void refuse(RoutableEnvelope envelope, ActorRef<?> ref, TalmaException why) {
    envelope.reportUndeliverable(ref, DeadLetter.Reason.NODE_LOST, new AskFailure.Refused(why));
  }

  /// Encodes an envelope for another node. {@return a task that sends it}
  Runnable forward(ShardEnvelope.OfMessage shardEnvelope, PeerLink link, boolean moved) {
    RoutableEnvelope envelope = shardEnvelope.envelope();
    NamedRoute to = shardEnvelope.to();
    try {
      OutboundEncoder.EncodedEnvelope encoded =
          encoder.write(link, envelope, to.ref(), to.target(), shardEnvelope.source(), true, moved);
      envelope.onTaken();
      return () -> {
        if (shardEnvelope.source().equals(encoder.self())) {
          linkedLocations.sends(envelope, to.target(), link.peer());
        }
        encoder.sendSurely(encoded);
      };
    } catch (TalmaException notSendable) {
      return () -> refuse(envelope, to.ref(), notSendable);
    }
  }
}
