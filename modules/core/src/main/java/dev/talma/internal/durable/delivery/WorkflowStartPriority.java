package dev.talma.internal.durable.delivery;

import dev.talma.ActorType;
import dev.talma.admin.Operable;
import dev.talma.durable.StoredMessage;
import dev.talma.plumbing.HiddenOptions;
import dev.talma.plumbing.SqlCall;
import org.jspecify.annotations.Nullable;

/// Lets the start of a workflow overtake the messages that SQL has delivered before it. Such a
/// message fails until the start has come, and would hold that start back.
final class WorkflowStartPriority {
  private WorkflowStartPriority() {}

  /// {@return whether a message from the inbox of an actor is the start of its workflow}
  ///
  /// @param type the type of the actor; null if it is unknown
  static boolean overtakes(@Nullable ActorType<?> type, StoredMessage message) {
    return type != null
        && Operable.of(type).filter(it -> it.isStart(message.message())).isPresent()
        && HiddenOptions.get().sqlCalls(type).stream()
            .anyMatch(call -> call.kind() == SqlCall.Kind.DELIVER);
  }
}
