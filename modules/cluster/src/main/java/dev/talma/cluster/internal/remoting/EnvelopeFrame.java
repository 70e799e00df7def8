package dev.talma.cluster.internal.remoting;

import dev.talma.ActorRef;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.link.RemoteTarget;
import dev.talma.cluster.internal.link.TrafficCounters;
import dev.talma.cluster.internal.transport.Session;
import dev.talma.observation.DeadLetter;
import dev.talma.remote.AskFailure;
import dev.talma.remote.RoutableEnvelope;
import java.util.function.BooleanSupplier;

/// The bytes of a message or signal for another node. If the bytes cannot be sent, the message
/// becomes a dead letter, or its ask fails.
final class EnvelopeFrame implements Session.Frame {
  private final byte[] bytes;
  private final int countedBytes;
  private final RoutableEnvelope envelope;
  private final ActorRef<?> target;
  private final RemoteTarget address;
  private final NodeId source;
  private final TrafficCounters traffic;
  private final BooleanSupplier takeBack;

  /// @param source the node of the sender
  /// @param takeBack called if the frame is lost; returns whether the asker must still get a
  ///   failure
  EnvelopeFrame(
      byte[] bytes,
      int countedBytes,
      RoutableEnvelope envelope,
      ActorRef<?> target,
      RemoteTarget address,
      NodeId source,
      TrafficCounters traffic,
      BooleanSupplier takeBack) {
    this.bytes = bytes;
    this.countedBytes = countedBytes;
    this.envelope = envelope;
    this.target = target;
    this.address = address;
    this.source = source;
    this.traffic = traffic;
    this.takeBack = takeBack;
  }

  @Override
  public byte[] bytes() {
    return bytes;
  }

  @Override
  public int countedBytes() {
    return countedBytes;
  }

  RemoteTarget address() {
    return address;
  }

  /// Called when this frame, which is for a named actor, was taken out of its queue. From now on,
  /// the loss of the other node does not fail the ask.
  UnsentEnvelope withdrawn() {
    boolean _ = takeBack.getAsBoolean(); // if the ask has an outcome, it is abandoned
    return new UnsentEnvelope((RemoteTarget.Named) address, envelope, source);
  }

  @Override
  public boolean isAbandoned() {
    return OutboundEncoder.isAbandoned(envelope);
  }

  @Override
  public void lost() {
    traffic.lost();
    boolean isAbandoned = isAbandoned();
    boolean isOpen = takeBack.getAsBoolean();
    if (isAbandoned) {
      OutboundEncoder.abandoned(envelope, target);
    } else if (isOpen) {
      unreachable(envelope, target, "the connection was lost before the message left");
    } else {
      envelope.reportDeadLetter(target, DeadLetter.Reason.NODE_LOST);
    }
  }

  /// If the message is a request, the ask fails because the other node is lost: see
  /// [PendingRemoteAsks#lost].
  @Override
  public void uncertain() {
    traffic.lost();
    envelope.reportDeadLetter(target, DeadLetter.Reason.NODE_LOST);
  }

  /// Reports that a message cannot be sent, because there is no connection with the other node.
  static void unreachable(RoutableEnvelope envelope, ActorRef<?> target, String why) {
    envelope.reportUndeliverable(
        target, DeadLetter.Reason.NODE_LOST, new AskFailure.NotSent(target, why));
  }
}
