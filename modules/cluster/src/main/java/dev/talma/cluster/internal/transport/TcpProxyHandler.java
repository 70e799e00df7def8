package dev.talma.cluster.internal.transport;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.concurrent.TimeUnit;

/// Reads the bytes of one connection, and writes them to another connection. Both connections have
/// the same event loop. While the other connection has no room, nothing is read. If one connection
/// ends, the other connection is closed, too.
///
/// A TLS handler reads in spite of that, but only until one record is complete.
final class TcpProxyHandler extends ChannelInboundHandlerAdapter {
  /// How long the last bytes may take after one connection has ended.
  private static final long LAST_MILLIS = 500;

  private final Channel other;

  TcpProxyHandler(Channel other) {
    this.other = other;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    var _ = other.write(message);
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    other.flush();
    if (!other.isWritable()) {
      var _ = context.channel().config().setAutoRead(false);
    }
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    if (context.channel().isWritable()) {
      var _ = other.config().setAutoRead(true);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    var _ = other.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    if (other.isActive()) {
      var _ =
          other
              .eventLoop()
              .schedule(
                  () -> ConnectionOperations.closeNow(other), LAST_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    ThrottledErrorLog.aside(
        "A forwarded connection has failed: {}", ConnectionOperations.reason(cause));
    ConnectionOperations.closeNow(context.channel());
  }
}
