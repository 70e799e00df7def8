package dev.talma.plumbing;

import dev.talma.durable.ValueType;
import java.util.Objects;

/// Says which values an SQL function accepts for a type. This record is for libraries: programs call
/// [dev.talma.ActorType#withSqlMessages].
///
/// @param kind the function
/// @param declared the type as which the value is stored
/// @param accepted the class of the accepted values: the declared class, or a part of it if it is
///   sealed
public record SqlCall(Kind kind, ValueType<?> declared, Class<?> accepted) {

  /// The SQL functions.
  public enum Kind {
    /// `talma_send` brings a message to an actor.
    SEND,
    /// `talma_start` starts a workflow. It accepts each value of the declared type.
    START,
    /// `talma_deliver` brings a message to a workflow.
    DELIVER
  }

  /// Rejects null.
  public SqlCall {
    Objects.requireNonNull(kind, "kind");
    Objects.requireNonNull(declared, "declared");
    Objects.requireNonNull(accepted, "accepted");
  }
}
