package dev.talma.cluster.internal.remoting;

import dev.talma.cluster.Outbound;
import dev.talma.cluster.internal.link.InboundFrameExecutor;
import dev.talma.cluster.internal.link.PeerLink;
import dev.talma.cluster.internal.link.TrafficCounters;
import dev.talma.cluster.internal.transport.Session;
import dev.talma.cluster.internal.transport.Session.Offer;
import dev.talma.remote.Gateway;
import dev.talma.remote.RoutableEnvelope;
import java.util.function.Supplier;

/// Gives frames to the network. If the queue is full, this class does what [Outbound#whenFull()]
/// says.
public final class FrameSender {
  private final Outbound outbound;
  private final TrafficCounters traffic;

  public FrameSender(Outbound outbound, TrafficCounters traffic) {
    this.outbound = outbound;
    this.traffic = traffic;
  }

  /// Returns whether the calling thread belongs to the program. The thread of an
  /// [InboundFrameExecutor] does not, and must not wait.
  static boolean mayWait() {
    return !InboundFrameExecutor.isCurrent();
  }

  /// Returns whether the calling thread may wait for room now.
  public static boolean mayBlock() {
    return mayWait() && !Gateway.AT_ONCE.isBound();
  }

  /// Offers a frame without waiting. If the other node is lost, the caller has to report the frame
  /// as lost.
  Offer offer(PeerLink link, Session.Frame frame) {
    Offer offer = link.channel().offer(frame);
    if (offer == Offer.ACCEPTED) {
      traffic.sent();
    }
    return offer;
  }

  /// Sends a frame that must not be refused. If the queue is long, and the thread may wait, this
  /// method first waits until the queue is shorter, and then creates the frame. So frames that wait
  /// for a slow node take little memory.
  void sendInTurn(PeerLink link, Supplier<Session.Frame> frame) {
    if (link.channel().isLong() && mayBlock()) {
      Gateway.prepareToBlock();
      link.channel().send(frame, outbound.patience().toNanos());
    } else {
      link.channel().send(frame.get());
    }
    traffic.sent();
  }

  /// Returns whether a kind of signal must be sent even if the queue is full. In that case, the
  /// signal waits in the [ReliableChannel]. This is necessary if there is no caller that could get
  /// an exception. For example, nobody calls a method when a linked actor ends.
  ///
  /// @param called whether a caller on this node is sending the signal now; false if this node
  ///   forwards the signal to an actor that has moved
  boolean isSure(RoutableEnvelope.Kind kind, boolean called) {
    return switch (kind) {
      case MESSAGE, SYSTEM_MESSAGE -> false;
      case STOP, KILL, LINK ->
          !called || outbound.whenFull() == Outbound.WhenFull.DROP || !mayWait();
      case UNLINK, EXIT -> true;
    };
  }

  /// Returns whether the sender of a signal waits if the queue is long. Only the senders of `EXIT`
  /// and `UNLINK` wait. The methods that send other signals promise not to block.
  static boolean isPatient(RoutableEnvelope.Kind kind) {
    return (kind == RoutableEnvelope.Kind.UNLINK || kind == RoutableEnvelope.Kind.EXIT)
        && mayBlock();
  }

  /// {@return a text which says that there is no room for another message to a node}
  public String fullText(PeerLink link) {
    return "too many messages wait for "
        + link.peer().name()
        + ". The limit is "
        + outbound.frames()
        + " messages or "
        + outbound.bytes()
        + " bytes for each node";
  }

  public Outbound outbound() {
    return outbound;
  }
}
