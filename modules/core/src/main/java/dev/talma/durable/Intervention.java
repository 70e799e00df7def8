package dev.talma.durable;

import dev.talma.ActorSystem;
import dev.talma.internal.Interventions;
import java.util.Locale;
import java.util.Objects;

/// A change of stored work that an operator wants. The observer and `talma-cli` make their changes
/// in this way, so the log of the program has each change.
///
/// @param action the change
/// @param type the type of the workflow. For parked work, the type of its sender, or of the
///   reminder's actor
/// @param name the name of the workflow, or the [id][ParkedWork.Item#id()] of the parked work
/// @param by the operator and the tool, for the log
public record Intervention(Action action, String type, String name, String by) {

  /// What an operator can do. The names of the constants are stored.
  public enum Action {
    /// See [ParkedWork#retry].
    RETRY,
    /// See [ParkedWork#discard].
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

  /// Makes the change, waits until it is stored, and logs it.
  ///
  /// @param system a system that knows the type
  /// @return false if there is no such parked work, or no such open workflow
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
    String verb = action.name().toLowerCase(Locale.ROOT);
    return action == Action.RETRY || action == Action.DISCARD
        ? verb + " the parked work " + name
        : verb + " the workflow " + type + ":" + name;
  }
}
