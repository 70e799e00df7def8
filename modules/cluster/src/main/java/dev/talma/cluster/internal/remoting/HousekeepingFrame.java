package dev.talma.cluster.internal.remoting;

import dev.talma.cluster.internal.transport.Session;

/// The bytes of a node message that only keeps two nodes in sync. If the other node is gone, nobody
/// misses the message, so it does not count as lost. An orderly leave often ends with such messages
/// on their way.
@SuppressWarnings("ArrayRecordComponent") // never compared
record HousekeepingFrame(byte[] bytes) implements Session.Frame {
  @Override
  public void lost() {}
}
