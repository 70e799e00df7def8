package dev.talma.workflow.inspect;

import dev.talma.codec.KnownAs;
import dev.talma.durable.ActorId;
import dev.talma.durable.Intervention;
import dev.talma.durable.StoreAdmin;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.internal.model.PhaseLabels;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// What an operator does to one workflow, or to all that match.
///
/// @param action `retry`, `start-over`, `fork`, `cancel`, `abandon` or `skip-undo`
/// @param step the step of a fork, or the undo to skip; else the empty text
/// @param suffix makes the name of a fork or a new start from that of its origin; else the empty text
@KnownAs("dev.talma.observer.stored.Remedy")
public record Remedy(String action, String step, String suffix) {
  /// The actions, in the order in which tools offer them: the safest way forward first. The list
  /// lacks `start-over`, because the page adds that action itself.
  static final List<String> ACTIONS = List.of("retry", "fork", "skip-undo", "cancel", "abandon");

  /// {@return the actions that a workflow in a phase may take; all if the phase is empty}
  public static List<String> forPhase(Optional<String> phase) {
    return ACTIONS.stream()
        .filter(
            action ->
                phase
                    .map(
                        it ->
                            fits(action, it)
                                && (!action.equals("skip-undo") || it.equals(StoreAdmin.STUCK)))
                    .orElse(true))
        .toList();
  }

  /// {@return for each action, how many of some listed workflows are in a phase that allows it}
  public static Map<String, Integer> countByAction(List<StoreAdmin.Row> rows) {
    Map<String, Integer> counts = new HashMap<>();
    for (StoreAdmin.Row row : rows) {
      Stream.concat(ACTIONS.stream(), Stream.of("start-over"))
          .filter(action -> row.label().filter(it -> fits(action, it)).isPresent())
          .forEach(action -> counts.merge(action, 1, Integer::sum));
    }
    return counts;
  }

  static boolean fits(String action, String phase) {
    return switch (action) {
      case "fork" -> !phase.equals(WorkflowStatus.Phase.CANCELLED.name());
      case "start-over" ->
          phase.equals(WorkflowStatus.Phase.FAILED.name())
              || phase.equals(WorkflowStatus.Phase.CANCELLED.name());
      default -> PhaseLabels.isOpen(phase);
    };
  }

  public boolean takesStep() {
    return action.equals("fork") || action.equals("skip-undo");
  }

  /// Whether an action for all matches would let this workflow run again after its cancellation.
  public boolean revives(StoreAdmin store, StoreAdmin.Row row) {
    return row.label().equals(Optional.of(WorkflowStatus.Phase.CANCELLED.name()))
        && includes(store, row);
  }

  /// {@return the change of a workflow}
  ///
  /// @throws IllegalArgumentException if the action is unknown, or lacks what it needs
  public Intervention of(ActorId workflow, String by) {
    return switch (action) {
      case "retry" -> Intervention.retryNow(workflow, by);
      case "start-over" -> startOver(workflow, false, by);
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
              "The action is retry, start-over, fork, cancel, abandon or skip-undo, and not "
                  + action);
    };
  }

  /// {@return the change for the action `start-over`}
  public Intervention startOver(ActorId workflow, boolean isConfirmed, String by) {
    return Intervention.startOver(
        workflow, workflow.name() + needed(suffix, "suffix"), isConfirmed, by);
  }

  private String needed(String value, String what) {
    if (value.isEmpty()) {
      throw new IllegalArgumentException("The action " + action + " needs a " + what);
    }
    return value;
  }

  /// {@return whether an action for all matches includes this one} The search also meets the
  /// workflows that the action has made, and must not run them again.
  public boolean includes(StoreAdmin store, StoreAdmin.Row row) {
    String name = row.actor().name();
    boolean isOwnWork =
        (action.equals("fork") || action.equals("start-over"))
            && name.endsWith(suffix)
            && WorkflowJson.read(store, row.actor())
                .flatMap(it -> it.parts().lineage().origin())
                .equals(Optional.of(name.substring(0, name.length() - suffix.length())));
    return !isOwnWork && row.label().filter(it -> fits(action, it)).isPresent();
  }
}
