package dev.talma.cluster.internal.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;

/// Reads the first byte of a new connection, which shows whether the peer uses TLS. A node that
/// connects without TLS gets an answer that says what is missing. Any other connection without TLS
/// is closed.
final class TlsDetector extends ChannelInboundHandlerAdapter {
  private final TlsHandlerFactory tlsFactory;
  private final InboundHandshake inboundHandshake;

  TlsDetector(TlsHandlerFactory tlsFactory, InboundHandshake inboundHandshake) {
    this.tlsFactory = tlsFactory;
    this.inboundHandshake = inboundHandshake;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    var config = context.channel().config().setAutoRead(false);
    var _ = tlsFactory.refresh().thenRunAsync(() -> config.setAutoRead(true), context.executor());
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (!(message instanceof ByteBuf in) || !in.isReadable()) {
      context.fireChannelRead(message);
      return;
    }
    byte first = in.getByte(in.readerIndex());
    if (first == WireFormat.TLS_START) {
      SslHandler handler = tlsFactory.server();
      context.pipeline().replace(this, "tls", handler);
      context.pipeline().fireChannelRead(in);
      return;
    }
    in.release();
    if (first == WireFormat.MAGIC_START) {
      String why = "this node speaks TLS only: give both the same authority (Tls.pem)";
      inboundHandshake.refuse(HandshakeRejection.TLS_REQUIRED, why);
    } else {
      inboundHandshake.fail(
          HandshakeRejection.MALFORMED, "the data are neither TLS nor the protocol of Talma");
    }
  }
}
