package dev.talma.durable;

import dev.talma.ActorSystem;
import dev.talma.internal.Erasure;
import dev.talma.internal.Interventions;
import dev.talma.internal.StuckUndo;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/// A change of stored work that an operator wants. The observer and `talma-cli` make their changes
/// in this way, so the log of the program has each change.
///
/// @param action the change
/// @param type the type of the workflow. For parked work, the type of its sender, or of the
///   reminder's actor
/// @param name the name of the workflow, or the [id][ParkedWork.Item#id()] of the parked work.
///   [#skipUndo] makes the name of an undo
/// @param by the operator and the tool, for the log
public record Intervention(Action action, String type, String name, String by) {

  /// What an operator can do. The names of the constants are stored.
  public enum Action {
    /// See [ParkedWork#retry].
    RETRY,
    /// See [ParkedWork#discard], [#skipUndo] and [#erase].
    DISCARD,
    /// Cancels a workflow, whose undos then run.
    CANCEL,
    /// Ends a workflow at once, without its undos.
    ABANDON
  }

  /// Refuses null.
  public Intervention {
    Objects.requireNonNull(action, "action");
    Objects.requireNonNull(type, "type");
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(by, "by");
  }

  /// {@return a change that skips the undo at which a workflow is stuck} Its action is
  /// [Action#DISCARD], and its name is `undo/`, the URL-encoded undo, `/`, and the workflow.
  ///
  /// @param type the type of the workflow
  /// @param workflow the name of the workflow
  /// @param undo the name of the undo
  /// @param by the operator and the tool, for the log
  public static Intervention skipUndo(String type, String workflow, String undo, String by) {
    return new Intervention(Action.DISCARD, type, new StuckUndo(workflow, undo).id(), by);
  }

  /// {@return a change that [erases][ActorSystem#erase] an actor} Its action is [Action#DISCARD],
  /// and its name is `erase/` and the name of the actor.
  ///
  /// @param actor the actor
  /// @param by the operator and the tool, for the log
  public static Intervention erase(ActorId actor, String by) {
    return new Intervention(Action.DISCARD, actor.type(), Erasure.PREFIX + actor.name(), by);
  }

  /// Makes the change, waits until it is stored, and logs it.
  ///
  /// @param system a system that knows the type
  /// @return false if there is no such parked work, no such open workflow, or the workflow refuses
  /// @throws IllegalStateException if the system has no store, or does not know the type
  /// @throws IllegalArgumentException if the action is for workflows, and the type is no workflow
  /// @throws StoreException if the store cannot be reached
  /// @throws dev.talma.AskException if the actor does not reply in time
  public boolean carryOut(ActorSystem system) {
    return Interventions.carryOut(this, system);
  }

  /// {@return the action and its object, such as `cancel the workflow trip:4711`}
  @Override
  public String toString() {
    Optional<ActorId> erased = Erasure.actorOf(this);
    if (erased.isPresent()) {
      return "erase the actor " + erased.get();
    }
    Optional<StuckUndo> undo = StuckUndo.of(this);
    if (undo.isPresent()) {
      return "skip the undo \"%s\" of the workflow %s:%s"
          .formatted(undo.get().name(), type, undo.get().workflow());
    }
    String verb = action.name().toLowerCase(Locale.ROOT);
    return action == Action.RETRY || action == Action.DISCARD
        ? verb + " the parked work " + name
        : verb + " the workflow " + type + ":" + name;
  }
}
