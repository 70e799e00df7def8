package dev.talma.cluster.internal.transport;

/// As [ControlFrame], for a frame that ends an exchange. The peer does not answer it, so silence
/// after this frame is no reason to check the session.
///
/// @param bytes the kind of the frame, followed by its content
@SuppressWarnings("ArrayRecordComponent") // never compared
public record ControlReplyFrame(byte[] bytes) implements Session.Frame {
  @Override
  public void lost() {}
}
