package dev.talma.cluster.internal.remoting;

import dev.talma.cluster.internal.link.Traffic;
import dev.talma.cluster.internal.transport.Session;

/// The bytes of a note. If the bytes cannot be sent, the other node is lost, so this node only
/// counts the lost note.
@SuppressWarnings("ArrayRecordComponent") // never compared
record NoteFrame(byte[] bytes, Traffic traffic) implements Session.Frame {
  @Override
  public void lost() {
    traffic.lost();
  }
}
