package dev.talma.cluster.internal.remoting;

import dev.talma.cluster.internal.transport.Session;

/// The bytes of a note that only keeps two nodes in step. If the other node is gone, nobody misses
/// the note, so it does not count as lost. An orderly leave often ends with such notes on their
/// way.
@SuppressWarnings("ArrayRecordComponent") // never compared
record HousekeepingFrame(byte[] bytes) implements Session.Frame {
  @Override
  public void lost() {}
}
