package dev.talma.internal.durable.delivery;

import dev.talma.ActorType;
import dev.talma.durable.SqlCall;
import dev.talma.durable.StoredMessage;
import org.jspecify.annotations.Nullable;

/// Lets the start of a workflow overtake the messages that SQL has delivered before it. Such a
/// message fails until the start has come, and would hold that start back.
final class Starts {
  private Starts() {}

  /// {@return whether a message from the inbox of an actor is the start of its workflow}
  ///
  /// @param type the type of the actor; null if it is unknown
  static boolean overtakes(@Nullable ActorType<?> type, StoredMessage message) {
    String text = message.message(); // as `talma_start` writes it, or as Java does
    return (text.startsWith("{\"type\" : \"Launch\"") || text.startsWith("{\"type\":\"Launch\""))
        && type != null
        && type.sqlCalls().stream().anyMatch(call -> call.kind() == SqlCall.Kind.DELIVER);
  }
}
