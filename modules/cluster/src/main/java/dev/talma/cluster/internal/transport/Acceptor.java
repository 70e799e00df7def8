package dev.talma.cluster.internal.transport;

import dev.talma.cluster.internal.transport.Handshake.Outcome;
import io.netty.channel.Channel;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/// Accepts connections from other nodes, and starts their handshake. This class limits the number
/// of handshakes at the same time, and counts refused connections.
final class Acceptor {
  private static final int MAX_HANDSHAKES = 128;

  private final SessionContext scope;
  private final ConnectionRelay connectionRelay;
  private final AtomicInteger handshakes = new AtomicInteger();
  private final Map<HandshakeRejection, Long> refused = new ConcurrentHashMap<>();

  Acceptor(SessionContext scope) {
    this.scope = scope;
    this.connectionRelay = new ConnectionRelay(scope);
  }

  void accept(Channel channel) {
    if (handshakes.incrementAndGet() > MAX_HANDSHAKES) {
      String why = "too many connections are in their handshake";
      ended(channel, new Outcome.Failed(HandshakeRejection.TOO_MANY, why));
      if (scope.tls().isEmpty()) {
        ConnectionOperations.refuse(channel, false, HandshakeRejection.TOO_MANY, why);
      } else {
        ConnectionOperations.closeNow(channel);
      }
      return;
    }
    var outcome = new CompletableFuture<Outcome>();
    var inboundHandshake = new InboundHandshake(scope, channel, connectionRelay, outcome);
    var _ = outcome.thenAccept(result -> ended(channel, result));
    scope
        .tls()
        .ifPresent(tlsFactory ->
            channel.pipeline().addLast(new TlsDetector(tlsFactory, inboundHandshake)));
    channel.pipeline().addLast(inboundHandshake.reader());
  }

  ConnectionRelay connectionRelay() {
    return connectionRelay;
  }

  /// Called when a handshake has ended.
  private void ended(Channel channel, Outcome outcome) {
    handshakes.decrementAndGet();
    if (outcome instanceof Outcome.Failed(HandshakeRejection kind, String why)) {
      String sentence = "A connection was refused (" + kind + "): " + why;
      if (kind.isAlarming()) {
        scope.errorLog().about(ConnectionOperations.ip(channel), kind.name(), sentence);
      } else {
        ThrottledErrorLog.aside("{} [{}]", sentence, ConnectionOperations.ip(channel));
      }
      refused.merge(kind, 1L, Long::sum);
    }
  }

  /// {@return how many accepted connections have not finished their handshake}
  int handshakes() {
    return handshakes.get();
  }

  /// {@return how many connections were refused, by reason}
  Map<HandshakeRejection, Long> refused() {
    return Map.copyOf(refused);
  }
}
