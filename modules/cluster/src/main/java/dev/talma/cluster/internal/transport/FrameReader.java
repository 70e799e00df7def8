package dev.talma.cluster.internal.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;

/// Splits the received bytes of a connection into frames, and gives each frame to a [FrameSink].
///
/// A frame begins with its length. If the length is over the limit, the connection is closed at
/// once. The buffer for an incomplete frame grows with the received bytes. So a peer cannot waste
/// memory by announcing a long frame.
final class FrameReader extends ByteToMessageDecoder {
  private final boolean tls;
  private FrameSink sink;
  private boolean begun;
  private boolean stopped;

  FrameReader(boolean tls, FrameSink first) {
    this.tls = tls;
    this.sink = first;
  }

  /// Sets the object that gets the frames from now on.
  void handTo(FrameSink next) {
    sink = next;
  }

  /// Expects the magic number once more.
  void restart() {
    begun = false;
  }

  /// Drops all data from now on.
  void stop() {
    stopped = true;
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    if (!tls) {
      sink.ready();
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof SslHandshakeCompletionEvent handshake) {
      if (handshake.isSuccess()) {
        sink.ready();
      } else {
        exceptionCaught(context, handshake.cause());
      }
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
    super.channelRead(context, message);
    sink.heard();
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    if (!begun) {
      begun = readMagic(in);
    }
    while (begun && !stopped && readFrame(in)) {}
    if (stopped) {
      in.skipBytes(in.readableBytes());
    }
  }

  private static boolean readMagic(ByteBuf in) {
    byte first = in.getByte(in.readerIndex());
    if (first == WireFormat.TLS_START) {
      throw new Malformed(
          HandshakeRejection.TLS_NOT_SPOKEN,
          "TLS came, and this node speaks none: it has no certificates");
    }
    boolean isComplete = in.readableBytes() >= Integer.BYTES;
    if (first != WireFormat.MAGIC_START || (isComplete && in.readInt() != WireFormat.MAGIC)) {
      throw new Malformed("another protocol");
    }
    return isComplete;
  }

  /// Reads a frame. {@return false if the frame is not complete}
  private boolean readFrame(ByteBuf in) {
    if (in.readableBytes() < WireFormat.HEADER) {
      return false;
    }
    int length = in.getInt(in.readerIndex());
    byte type = in.getByte(in.readerIndex() + Integer.BYTES);
    int limit = sink.limit(type);
    if (limit < 0) {
      throw new Malformed("a frame of type " + type + ", which is not allowed at this point");
    }
    if (length < 0 || length > limit) {
      throw new Malformed(
          "a frame of "
              + Integer.toUnsignedString(length)
              + " bytes, where "
              + limit
              + " is the limit");
    }
    if (in.readableBytes() < WireFormat.HEADER + length) {
      return false;
    }
    sink.frame(type, in.skipBytes(WireFormat.HEADER).readSlice(length));
    return true;
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    if (context.channel().isWritable()) {
      sink.writable();
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (!stopped) {
      stopped = true;
      sink.failed(cause);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    stopped = true;
    try {
      // as a task, so that Netty first reports the results of all writes
      context.channel().eventLoop().execute(sink::ended);
    } catch (RejectedExecutionException e) {
      sink.ended(); // the threads are ending and run no further tasks
    }
  }
}
