package dev.talma.cluster.internal.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// The handshake of a connection that the other node has opened. Instead of a session, the other
/// node may ask this node to forward the connection.
final class InboundHandshake extends Handshake {
  private final Channel channel;
  private final ConnectionRelay connectionRelay;

  /// Whether the other node has asked this node to forward the connection.
  private boolean forwards;

  InboundHandshake(
      SessionContext scope,
      Channel channel,
      ConnectionRelay connectionRelay,
      CompletableFuture<Outcome> outcome) {
    super(scope, channel, Optional.empty(), outcome);
    this.channel = channel;
    this.connectionRelay = connectionRelay;
  }

  @Override
  public int limit(byte type) {
    if (forwards) {
      return -1; // the next frames are for the node at the other end
    }
    return type == WireFormat.FORWARD && !knowsPeer() ? WireFormat.MAX_FORWARD : super.limit(type);
  }

  @Override
  public void frame(byte type, ByteBuf payload) {
    if (type != WireFormat.FORWARD) {
      super.frame(type, payload);
      return;
    }
    forwards = true;
    var to = WireFormat.address(payload);
    Hello asker = Hello.read(payload);
    if (accepts(asker)) {
      var _ =
          connectionRelay
              .connect(channel, asker.node(), to)
              .whenComplete((target, failure) -> {
                if (target == null) {
                  refuse(HandshakeRejection.NOT_FORWARDED, ConnectionOperations.reason(failure));
                } else if (end(new Outcome.Elsewhere(asker))) {
                  ConnectionRelay.join(channel, reader(), target);
                } else {
                  ConnectionOperations.closeNow(target);
                }
              });
    }
  }
}
