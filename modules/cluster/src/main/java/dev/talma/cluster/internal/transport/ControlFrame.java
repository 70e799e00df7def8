package dev.talma.cluster.internal.transport;

/// A frame of [Session.TrafficClass#CONTROL]. If the frame is lost, nothing happens, because its
/// sender expects lost messages.
///
/// @param bytes the kind of the frame, followed by its content
@SuppressWarnings("ArrayRecordComponent") // never compared
public record ControlFrame(byte[] bytes) implements Session.Frame {
  /// {@return a frame}
  ///
  /// @param kind the first byte; it says which part of the node gets the frame
  /// @param content the other bytes
  public static ControlFrame of(byte kind, byte[] content) {
    byte[] bytes = new byte[content.length + 1];
    bytes[0] = kind;
    System.arraycopy(content, 0, bytes, 1, content.length);
    return new ControlFrame(bytes);
  }

  @Override
  public void lost() {}
}
