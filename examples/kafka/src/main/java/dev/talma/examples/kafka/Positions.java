package dev.talma.examples.kafka;

import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Request;

/// Keeps in the store how far each partition is applied. A restore takes this position back together
/// with the actors, while the offsets in Kafka stay.
///
/// Give your own durable actors a sealed protocol. This protocol is a single record, because a store
/// that release 14 has written rejects a sealed one until a later release has run with the record.
final class Positions {
  /// Moves a position on, unless it is behind. The reply is the former position.
  ///
  /// @param expected the position that was confirmed
  /// @param next the offset of the next record to apply
  record Advance(long expected, long next) implements Request<Advance, Long> {}

  static final ActorType<Advance> TYPE =
      ActorType.statefulFrom("kafka-position", Advance.class, Long.class, 0L, Positions::handle)
          .durable();

  private Positions() {}

  private static Long handle(Long position, Advance advance, Context<Advance> ctx) {
    ctx.reply(advance, position);
    if (position < advance.expected() || position >= advance.next()) {
      return position;
    }
    return advance.next();
  }
}
