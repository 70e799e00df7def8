package dev.talma.cluster.internal.transport;

import io.netty.buffer.ByteBuf;

/// Gets the events of a connection: first a [Handshake], then a [TcpSession]. All methods are
/// called on the event loop of the connection.
interface FrameSink {
  /// Called when the connection is ready for data. If the connection uses TLS, the handshake of TLS
  /// is complete.
  default void ready() {}

  /// {@return the greatest length of a frame of a type; a negative number if no such frame is
  /// allowed now}
  int limit(byte type);

  /// Called for each frame.
  ///
  /// @param type the type of the frame
  /// @param payload the bytes of the frame; valid only during the call
  /// @throws Malformed if the bytes are malformed
  void frame(byte type, ByteBuf payload);

  /// Called when data have arrived, after their frames have been handled.
  default void heard() {}

  /// Called when the buffer of the connection has room again.
  default void writable() {}

  /// Called when the connection has failed, or when the peer has sent malformed data. Nothing more
  /// is read. This method has to close the connection.
  ///
  /// @param cause the reason; a [Malformed] for malformed data
  void failed(Throwable cause);

  /// Called when the connection is closed.
  void ended();
}
