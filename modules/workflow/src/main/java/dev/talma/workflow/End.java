package dev.talma.workflow;

import dev.talma.workflow.WorkflowStatus.Phase;
import java.util.Optional;

/// How a workflow has ended, or that it was not started.
record End(WorkflowStatus status, Optional<Encoded> result) {

  static final End CANCELLED_IN_QUEUE = without(Phase.CANCELLED, "Cancelled while it was queued");

  static End without(Phase phase, String detail) {
    return new End(WorkflowStatus.of(phase, detail), Optional.empty());
  }

  /// {@return why there is no result}
  String explain(Object workflow) {
    return status.phase() == Phase.NOT_STARTED
        ? "The workflow "
            + workflow
            + " was not started, or its start is still on its way, or it was deleted after its retention"
        : "The workflow " + workflow + " has ended as " + status;
  }
}
