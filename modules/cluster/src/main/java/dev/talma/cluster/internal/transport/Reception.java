package dev.talma.cluster.internal.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// The handshake of a connection that the other node has opened. Instead of a session, the other
/// node may ask this node to forward the connection.
final class Reception extends Handshake {
  private final Channel channel;
  private final Relays relays;

  /// Whether the other node has asked this node to forward the connection.
  private boolean forwards;

  Reception(
      SessionScope scope, Channel channel, Relays relays, CompletableFuture<Outcome> outcome) {
    super(scope, channel, Optional.empty(), outcome);
    this.channel = channel;
    this.relays = relays;
  }

  @Override
  public int limit(byte type) {
    if (forwards) {
      return -1; // the next frames are for the node at the other end
    }
    return type == Wire.FORWARD && !knowsPeer() ? Wire.MAX_FORWARD : super.limit(type);
  }

  @Override
  public void frame(byte type, ByteBuf payload) {
    if (type != Wire.FORWARD) {
      super.frame(type, payload);
      return;
    }
    forwards = true;
    var to = Wire.address(payload);
    Hello asker = Hello.read(payload);
    if (accepts(asker)) {
      var _ =
          relays
              .connect(channel, asker.node(), to)
              .whenComplete(
                  (target, failure) -> {
                    if (target == null) {
                      refuse(Refusal.NOT_FORWARDED, Connections.reason(failure));
                    } else if (end(new Outcome.Elsewhere(asker))) {
                      Relays.join(channel, reader(), target);
                    } else {
                      Connections.closeNow(target);
                    }
                  });
    }
  }
}
