package dev.talma.observer.stored;

import dev.talma.durable.ActorId;
import dev.talma.durable.Intervention;
import dev.talma.durable.StoreAdmin;
import java.util.Optional;

/// What an operator does to one workflow, or to all that match.
///
/// @param action `retry`, `restart`, `fork`, `cancel`, `abandon` or `skip-undo`
/// @param step the step of a fork, or the undo to skip; else the empty text
/// @param suffix makes the name of a fork from that of its origin; else the empty text
public record Remedy(String action, String step, String suffix) {

  /// {@return the change of a workflow}
  ///
  /// @throws IllegalArgumentException if the action is unknown, or lacks what it needs
  public Intervention of(ActorId workflow, String by) {
    return switch (action) {
      case "retry" -> Intervention.retryNow(workflow, by);
      case "restart" -> Intervention.restart(workflow, by);
      case "fork" ->
          Intervention.fork(
              workflow, workflow.name() + needed(suffix, "suffix"), needed(step, "step"), by);
      case "cancel" ->
          new Intervention(Intervention.Action.CANCEL, workflow.type(), workflow.name(), by);
      case "abandon" ->
          new Intervention(Intervention.Action.ABANDON, workflow.type(), workflow.name(), by);
      case "skip-undo" ->
          Intervention.skipUndo(workflow.type(), workflow.name(), needed(step, "step"), by);
      default ->
          throw new IllegalArgumentException(
              "The action is retry, restart, fork, cancel, abandon or skip-undo, and not "
                  + action);
    };
  }

  private String needed(String value, String what) {
    if (value.isEmpty()) {
      throw new IllegalArgumentException("The action " + action + " needs a " + what);
    }
    return value;
  }

  /// {@return whether an action for all matches includes this one} The search also meets the forks
  /// that the action has made, and must not fork them again.
  public boolean includes(StoreAdmin store, StoreAdmin.Row row) {
    String name = row.actor().name();
    return switch (action) {
      case "restart" -> !row.label().equals(Optional.of("DONE"));
      case "fork" ->
          !name.endsWith(suffix)
              || !name.substring(0, name.length() - suffix.length())
                  .equals(WorkflowJson.read(store, row.actor()).origin().orElse(null));
      default -> row.label().filter(WorkflowJson::isOpen).isPresent();
    };
  }
}
