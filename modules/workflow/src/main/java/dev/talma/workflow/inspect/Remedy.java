package dev.talma.workflow.inspect;

import dev.talma.admin.Operation;
import dev.talma.codec.KnownAs;
import dev.talma.durable.ActorId;
import dev.talma.durable.Intervention;
import dev.talma.durable.StoreAdmin;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.ExecutionState;
import dev.talma.workflow.internal.model.ExecutionStateParser;
import dev.talma.workflow.internal.model.Pending;
import dev.talma.workflow.internal.model.PhaseLabels;
import dev.talma.workflow.internal.model.Progress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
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

  /// A count reads the journals of at most so many workflows, because each needs statements of its own.
  private static final int MAX_JOURNALS = 100;

  /// {@return the actions that a workflow in a phase may take; all if the phase is empty}
  public static List<String> forPhase(Optional<String> phase) {
    return ACTIONS.stream()
        .filter(action ->
            phase
                .map(it ->
                    fits(action, it)
                        && (!action.equals("skip-undo") || it.equals(StoreAdmin.STUCK)))
                .orElse(true))
        .toList();
  }

  /// {@return for each action, how many of some listed workflows it can change}
  public static Map<String, Integer> countByAction(StoreAdmin store, List<StoreAdmin.Row> rows) {
    Map<ActorId, Progress> states = statesOf(store, rows, Set.of("retry", "start-over"));
    Map<String, Integer> counts = new HashMap<>();
    for (String action : Stream.concat(ACTIONS.stream(), Stream.of("start-over")).toList()) {
      var remedy = new Remedy(action, "", "");
      List<StoreAdmin.Row> left =
          remedy.withoutRejecting(
              store, rows.stream().filter(it -> canChange(action, it, states)).toList());
      long count =
          left.stream()
              .filter(
                  it -> left.size() > MAX_JOURNALS || !remedy.needsConfirmation(store, it.actor()))
              .count();
      if (count > 0) {
        counts.put(action, (int) count);
      }
    }
    return counts;
  }

  /// {@return the states of those workflows whose phase does not tell whether some actions change them}
  private static Map<ActorId, Progress> statesOf(
      StoreAdmin store, List<StoreAdmin.Row> rows, Set<String> actions) {
    Predicate<String> needsState =
        phase ->
            (actions.contains("retry") && fits("retry", phase) && !phase.equals(StoreAdmin.STUCK))
                || (actions.contains("start-over") && fits("start-over", phase))
                || (actions.contains("fork") && fits("fork", phase));
    Map<ActorId, Progress> states = new HashMap<>();
    Positions.heads(
            store,
            rows.stream()
                .filter(it -> it.label().filter(needsState).isPresent())
                .map(StoreAdmin.Row::actor)
                .toList())
        .forEach((workflow, head) -> states.put(workflow, head.state()));
    return states;
  }

  private static boolean canChange(
      String action, StoreAdmin.Row row, Map<ActorId, Progress> states) {
    Progress state = states.get(row.actor());
    return row.label().filter(it -> fits(action, it)).isPresent()
        && (state == null
            || switch (action) {
              case "retry" -> hasFailure(state);
              case "start-over" -> successorOf(state).isEmpty() && state.ties().parents().isEmpty();
              case "fork" -> successorOf(state).isEmpty();
              default -> true;
            });
  }

  static boolean hasFailure(Progress state) {
    return state.phase() == WorkflowStatus.Phase.STUCK
        || state.failures().findAny().isPresent()
        || ExecutionStateParser.of(state) instanceof ExecutionState.BackingOff;
  }

  private static Optional<String> successorOf(Progress state) {
    return state.parts().lineage().successor().or(state.parts().lineage()::fork);
  }

  /// {@return why a tool does not request a new start or a fork; empty for any other change} The workflow
  /// would accept a repeated request, although nothing changes.
  public static Optional<String> obstacle(StoreAdmin store, Intervention wanted) {
    Set<Operation.Verb> renaming =
        Set.of(Operation.Verb.START_OVER, Operation.Verb.FORK, Operation.Verb.OVERRIDE);
    List<String> names =
        Operation.of(wanted)
            .filter(it -> renaming.contains(it.verb()))
            .map(Operation::arguments)
            .orElse(List.of());
    if (names.isEmpty()) {
      return Optional.empty();
    }
    if (names.get(1).isBlank()) {
      return Optional.of("The new workflow needs a name that is not blank");
    }
    var workflow = new ActorId(wanted.type(), names.getFirst());
    return WorkflowJson.read(store, workflow)
        .flatMap(Remedy::successorOf)
        .map(it ->
            "The workflow %s stays as it is, because %s has taken its place"
                .formatted(workflow, new ActorId(wanted.type(), it)));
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

  /// {@return how many of the [selected][#select] workflows would run again after their cancellation}
  public static int countRevived(List<StoreAdmin.Row> selected) {
    Optional<String> cancelled = Optional.of(WorkflowStatus.Phase.CANCELLED.name());
    return (int) selected.stream().filter(it -> it.label().equals(cancelled)).count();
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

  /// {@return those listed workflows that an action for all matches can change} The search also meets the
  /// workflows that the action has made, and must not run them again.
  public List<StoreAdmin.Row> select(StoreAdmin store, List<StoreAdmin.Row> rows) {
    Map<ActorId, Progress> states = statesOf(store, rows, Set.of(action));
    return rows.stream()
        .filter(row -> canChange(action, row, states) && !isOwnWork(row.actor(), states))
        .toList();
  }

  /// {@return the [selected][#select] workflows, without those that are known to reject this action} Only
  /// its journal says that a workflow has passed its point of no return, so a long list keeps such a one.
  public List<StoreAdmin.Row> withoutRejecting(StoreAdmin store, List<StoreAdmin.Row> selected) {
    if (!action.equals("cancel") && !action.equals("skip-undo")) {
      return selected;
    }
    Map<ActorId, Positions.Head> heads =
        Positions.heads(store, selected.stream().map(StoreAdmin.Row::actor).toList());
    return selected.stream()
        .filter(row -> {
          Positions.Head head = heads.get(row.actor());
          if (head == null) {
            return true;
          }
          Optional<Call> undo =
              head.state().pending().map(Pending::toCall).filter(it -> it.kind() == Call.Kind.UNDO);
          if (action.equals("skip-undo")) {
            return head.state().phase() == WorkflowStatus.Phase.STUCK
                && undo.filter(it -> step.isEmpty() || it.name().equals(step)).isPresent();
          }
          return selected.size() > MAX_JOURNALS
              ? undo.isEmpty()
              : Inspection.read(store, row.actor()).stream()
                  .flatMap(it -> it.offers().remedies().stream())
                  .anyMatch(it -> it.action.equals(action));
        })
        .toList();
  }

  private boolean isOwnWork(ActorId workflow, Map<ActorId, Progress> states) {
    return (action.equals("fork") || action.equals("start-over"))
        && Optional.ofNullable(states.get(workflow))
            .flatMap(it -> it.parts().lineage().origin())
            .filter(origin -> workflow.name().equals(origin + suffix))
            .isPresent();
  }

  /// Whether this action would be rejected for a selected workflow without a confirmation. Reads its journal.
  public boolean needsConfirmation(StoreAdmin store, ActorId workflow) {
    return action.equals("start-over")
        && Inspection.read(store, workflow).filter(Inspection::needsConfirmation).isPresent();
  }
}
