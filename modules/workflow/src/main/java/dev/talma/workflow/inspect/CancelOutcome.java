package dev.talma.workflow.inspect;

import dev.talma.durable.ActionLog;
import dev.talma.durable.ActorId;
import dev.talma.durable.StoreAdmin;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Says what has become of a cancellation. A workflow accepts a cancellation during a step, but if that
/// step is its last one, the workflow still ends as done.
public final class CancelOutcome {
  private CancelOutcome() {}

  /// {@return the outcome of a workflow's cancellation, in sentences}
  public static String inWords(Inspection workflow) {
    String now = " The workflow is " + workflow.status();
    return switch (workflow.cancellation()) {
      case CANCELLED -> "The workflow is cancelled, and its undos have finished.";
      case PENDING -> "The cancellation has not finished yet." + now;
      case TOO_LATE -> "The cancellation has come too late." + now;
      case SWALLOWED -> "The function has caught the cancellation, and has gone on." + now;
    };
  }

  /// {@return recorded actions, in which each cancellation of a workflow that has ended as done is
  /// refused} The record is written when the workflow accepts the request, and so cannot know that.
  public static List<ActionLog.Entry> applyTo(List<ActionLog.Entry> actions, StoreAdmin store) {
    List<ActorId> cancelled =
        actions.stream()
            .filter(CancelOutcome::isAccepted)
            .map(ActionLog.Entry::actor)
            .distinct()
            .toList();
    Map<ActorId, Positions.Head> heads = Positions.heads(store, cancelled);
    return actions.stream()
        .map(action ->
            Optional.ofNullable(heads.get(action.actor()))
                .map(Positions.Head::state)
                .filter(it -> isAccepted(action) && it.id().equals(action.instance()))
                .filter(it -> it.phase() == Phase.DONE)
                .map(_ -> tooLate(action))
                .orElse(action))
        .toList();
  }

  private static boolean isAccepted(ActionLog.Entry action) {
    return action.verb().equals("cancel") && action.outcome() == ActionLog.Outcome.DONE;
  }

  private static ActionLog.Entry tooLate(ActionLog.Entry it) {
    return new ActionLog.Entry(
        it.id(),
        it.actor(),
        it.instance(),
        it.time(),
        it.operator(),
        it.verb(),
        it.what(),
        it.reason(),
        it.before(),
        it.trace(),
        ActionLog.Outcome.REFUSED,
        "The cancellation has come too late, and the workflow has ended as DONE");
  }
}
