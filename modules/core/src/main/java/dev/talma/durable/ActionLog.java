package dev.talma.durable;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/// The lasting record of the [interventions][Intervention] of operators.
///
/// [Store#clean] deletes an entry after the [#RETENTION], but not before its workflow.
/// [Store#erase] leaves only the time, the operator, the verb and the outcome of an actor's entries.
///
/// *Threading* and *failure*: as for [StoreAdmin].
public interface ActionLog {
  /// How long an entry stays at least: 90 days.
  Duration RETENTION = Duration.ofDays(90);

  /// What has become of an action. The names of the constants are stored.
  enum Outcome {
    /// The action runs, or was not confirmed. It may have happened.
    UNKNOWN,
    /// The change is stored.
    DONE,
    /// Nothing has changed.
    REFUSED
  }

  /// One action. A string is empty if there is nothing to say, or if it is erased.
  ///
  /// @param id sorts the entries with the same time
  /// @param actor the changed actor, or the receiver of parked work; see [ActionLog#erased]
  /// @param instance the id of a workflow, whose name can be used again
  /// @param time when the action began
  /// @param operator the operator and the tool
  /// @param verb such as `cancel` or `skip-undo`
  /// @param what the action with its arguments
  /// @param reason see [Intervention#withReason]
  /// @param before the status or the error before the action
  /// @param trace the stack trace of that error, and the errors of parallel steps
  /// @param outcome what has become of the action
  /// @param refusal why nothing has changed
  record Entry(
      String id,
      ActorId actor,
      String instance,
      Instant time,
      String operator,
      String verb,
      String what,
      String reason,
      String before,
      String trace,
      Outcome outcome,
      String refusal) {}

  /// {@return what stands for an erased actor: its type, and a hash of its name}
  ///
  /// @param actor the actor
  static ActorId erased(ActorId actor) {
    return new ActorId(
        actor.type(),
        "erased " + UUID.nameUUIDFromBytes(actor.name().getBytes(StandardCharsets.UTF_8)));
  }

  /// Stores an entry, before its action begins.
  ///
  /// @param entry the entry
  /// @param owner the actor that the operator has named, or the sender of a parked message. Its
  ///   erasure clears the texts, too
  void add(Entry entry, ActorId owner);

  /// Stores the outcome of an entry, unless its actor was erased meanwhile.
  ///
  /// @param entry the entry
  /// @param refusal empty if the action is done
  void settle(Entry entry, Optional<String> refusal);

  /// {@return the last entries, the newest first}
  ///
  /// @param actor the actor, which may be erased; empty for all actors
  /// @param limit the greatest number of entries
  List<Entry> last(Optional<ActorId> actor, int limit);
}
