package dev.talma.cluster.internal.transport;

import dev.talma.plumbing.Causes;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.NotSslRecordException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.channels.ClosedChannelException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;

/// Helper methods for the Netty channels of connections that were opened by this node or by the
/// peer.
final class ConnectionOperations {
  private static final long REJECTION_MILLIS = 300;

  private ConnectionOperations() {}

  /// {@return a bootstrap for a connection to another node}
  static Bootstrap bootstrap(EventLoopGroup loops, NetworkSettings settings) {
    int timeout = (int) settings.times().connect().toMillis();
    return new Bootstrap()
        .group(loops)
        .channel(NioSocketChannel.class)
        .option(ChannelOption.TCP_NODELAY, true)
        .option(ChannelOption.SO_SNDBUF, NettyNetwork.SOCKET_BUFFER)
        .option(ChannelOption.SO_RCVBUF, NettyNetwork.SOCKET_BUFFER)
        .option(ChannelOption.WRITE_BUFFER_WATER_MARK, NettyNetwork.WATER_MARK)
        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, timeout);
  }

  /// Closes a connection at once. Data that are not written yet are lost.
  static void closeNow(Channel channel) {
    ChannelHandlerContext first = channel.pipeline().firstContext();
    // The closing begins at the first handler, so that the TLS handler is skipped. The TLS handler
    // would first wait until its closing message is written.
    var _ = first == null ? channel.close() : first.close();
  }

  /// Sends the magic number of the protocol, and then a frame.
  static void begin(Channel channel, byte[] frame) {
    ByteBuf magic = Unpooled.buffer(Integer.BYTES).writeInt(WireFormat.MAGIC);
    var _ =
        channel
            .writeAndFlush(Unpooled.wrappedBuffer(magic, Unpooled.wrappedBuffer(frame)))
            .addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
  }

  /// Sends the reason for a rejection, and then closes the connection. The peer has 300 ms to close
  /// the connection first. If this node closed the connection at once, the peer might not get the
  /// reason.
  ///
  /// @param begun whether this node has sent the magic number
  static void refuse(Channel channel, boolean begun, HandshakeRejection kind, String why) {
    byte[] frame = WireFormat.refused(kind, why);
    if (begun) {
      var _ = channel.writeAndFlush(Unpooled.wrappedBuffer(frame));
    } else {
      begin(channel, frame);
    }
    var _ =
        channel
            .eventLoop()
            .schedule(() -> closeNow(channel), REJECTION_MILLIS, TimeUnit.MILLISECONDS);
  }

  /// {@return why a connection failed, in words for a log line}
  static String reason(Throwable cause) {
    HandshakeRejection kind = kind(cause);
    if (kind == HandshakeRejection.TLS_REQUIRED) {
      return "the other side speaks no TLS";
    }
    Throwable root = Causes.root(cause);
    if (root instanceof Malformed && kind != HandshakeRejection.SECRET) {
      return "the data do not follow the protocol: " + root.getMessage();
    }
    if (root instanceof ClosedChannelException) {
      return "the connection was closed";
    }
    String message =
        root.getMessage() == null ? root.getClass().getSimpleName() : root.getMessage();
    return kind == HandshakeRejection.TLS_FAILED ? "TLS failed: " + message : message;
  }

  static HandshakeRejection kind(Throwable cause) {
    return Causes.of(cause)
        .map(each ->
            switch (each) {
              case Malformed malformed -> Optional.of(malformed.kind());
              case NotSslRecordException _ -> Optional.of(HandshakeRejection.TLS_REQUIRED);
              case SSLException _ -> Optional.of(HandshakeRejection.TLS_FAILED);
              default -> Optional.<HandshakeRejection>empty();
            })
        .flatMap(Optional::stream)
        .findFirst()
        .orElse(HandshakeRejection.BROKEN_OFF);
  }

  /// {@return the IP address of the peer}
  static String ip(Channel channel) {
    SocketAddress remote = channel.remoteAddress();
    return remote instanceof InetSocketAddress inet && inet.getAddress() != null
        ? inet.getAddress().getHostAddress()
        : "an unknown address";
  }
}
