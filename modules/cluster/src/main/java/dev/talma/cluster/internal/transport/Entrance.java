package dev.talma.cluster.internal.transport;

import dev.talma.cluster.internal.transport.Handshake.Outcome;
import io.netty.channel.Channel;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/// Accepts connections from other nodes, and starts their handshake. This class limits the number
/// of handshakes at the same time, and counts refused connections.
final class Entrance {
  private static final int MAX_HANDSHAKES = 128;

  private final SessionScope scope;
  private final Relays relays;
  private final AtomicInteger handshakes = new AtomicInteger();
  private final Map<Refusal, Long> refused = new ConcurrentHashMap<>();

  Entrance(SessionScope scope) {
    this.scope = scope;
    this.relays = new Relays(scope);
  }

  void accept(Channel channel) {
    if (handshakes.incrementAndGet() > MAX_HANDSHAKES) {
      String why = "too many connections are in their handshake";
      ended(channel, new Outcome.Failed(Refusal.TOO_MANY, why));
      if (scope.tls().isEmpty()) {
        Connections.refuse(channel, false, Refusal.TOO_MANY, why);
      } else {
        Connections.closeNow(channel);
      }
      return;
    }
    var outcome = new CompletableFuture<Outcome>();
    var reception = new Reception(scope, channel, relays, outcome);
    var _ = outcome.thenAccept(result -> ended(channel, result));
    scope.tls().ifPresent(source -> channel.pipeline().addLast(new Doorman(source, reception)));
    channel.pipeline().addLast(reception.reader());
  }

  Relays relays() {
    return relays;
  }

  /// Called when a handshake has ended.
  private void ended(Channel channel, Outcome outcome) {
    handshakes.decrementAndGet();
    if (outcome instanceof Outcome.Failed(Refusal kind, String why)) {
      String sentence = "A connection was refused (" + kind + "): " + why;
      if (kind.isAlarming()) {
        scope.complaints().about(Connections.ip(channel), kind.name(), sentence);
      } else {
        Complaints.aside("{} [{}]", sentence, Connections.ip(channel));
      }
      refused.merge(kind, 1L, Long::sum);
    }
  }

  /// {@return how many accepted connections have not finished their handshake}
  int handshakes() {
    return handshakes.get();
  }

  /// {@return how many connections were refused, by reason}
  Map<Refusal, Long> refused() {
    return Map.copyOf(refused);
  }
}
