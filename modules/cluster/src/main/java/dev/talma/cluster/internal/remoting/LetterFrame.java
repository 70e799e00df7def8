package dev.talma.cluster.internal.remoting;

import dev.talma.ActorRef;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.link.Target;
import dev.talma.cluster.internal.link.Traffic;
import dev.talma.cluster.internal.transport.Session;
import dev.talma.observation.DeadLetter;
import dev.talma.remote.AskFailure;
import dev.talma.remote.Parcel;
import java.util.function.BooleanSupplier;

/// The bytes of a message or signal for another node. If the bytes cannot be sent, the message
/// becomes a dead letter, or its ask fails.
final class LetterFrame implements Session.Frame {
  private final byte[] bytes;
  private final Parcel parcel;
  private final ActorRef<?> target;
  private final Target address;
  private final NodeId source;
  private final Traffic traffic;
  private final BooleanSupplier takeBack;

  /// @param source the node of the sender
  /// @param takeBack called if the frame is lost; returns whether the asker must still get a
  ///   failure
  LetterFrame(
      byte[] bytes,
      Parcel parcel,
      ActorRef<?> target,
      Target address,
      NodeId source,
      Traffic traffic,
      BooleanSupplier takeBack) {
    this.bytes = bytes;
    this.parcel = parcel;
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

  Target address() {
    return address;
  }

  /// Called when this frame, which is for a named actor, was taken out of its queue. From now on,
  /// the loss of the other node does not fail the ask.
  Unsent withdrawn() {
    boolean _ = takeBack.getAsBoolean(); // if the ask has an outcome, it is abandoned
    return new Unsent((Target.Named) address, parcel, source);
  }

  @Override
  public boolean isAbandoned() {
    return Outgoing.isAbandoned(parcel);
  }

  @Override
  public void lost() {
    traffic.lost();
    boolean isAbandoned = isAbandoned();
    boolean isOpen = takeBack.getAsBoolean();
    if (isAbandoned) {
      Outgoing.abandoned(parcel, target);
    } else if (isOpen) {
      unreachable(parcel, target, "the connection was lost before the message left");
    } else {
      parcel.deadLetter(target, DeadLetter.Reason.NODE_LOST);
    }
  }

  /// If the message is a request, the ask fails because the other node is lost: see
  /// [Correlations#lost].
  @Override
  public void uncertain() {
    traffic.lost();
    parcel.deadLetter(target, DeadLetter.Reason.NODE_LOST);
  }

  /// Reports that a message cannot be sent, because there is no connection with the other node.
  static void unreachable(Parcel parcel, ActorRef<?> target, String why) {
    parcel.undeliverable(target, DeadLetter.Reason.NODE_LOST, new AskFailure.NotSent(target, why));
  }
}
