package dev.talma.cluster.internal.remoting;

import dev.talma.cluster.internal.link.TrafficCounters;
import dev.talma.cluster.internal.transport.Session;

/// The bytes of a node message, or of a state or an envelope that moves with its actor. If the
/// bytes cannot be sent, the other node is lost, so this node only counts the lost frame.
@SuppressWarnings("ArrayRecordComponent") // never compared
record NodeMessageFrame(byte[] bytes, TrafficCounters traffic) implements Session.Frame {
  @Override
  public void lost() {
    traffic.lost();
  }
}
