package dev.talma.workflow.internal.model;

import dev.talma.codec.KnownAs;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.util.Optional;

/// How a workflow has ended, or that it was not started.
@KnownAs("dev.talma.workflow.End")
public record End(WorkflowStatus status, Optional<Encoded> result) {

  public static final End CANCELLED_IN_QUEUE =
      without(Phase.CANCELLED, "Cancelled while it was queued");

  public static End without(Phase phase, String detail) {
    return new End(new WorkflowStatus(phase, detail, Optional.empty()), Optional.empty());
  }

  /// {@return why there is no result}
  public String explain(Object workflow) {
    return status.phase() == Phase.NOT_STARTED
        ? "The workflow "
            + workflow
            + " was not started, or its start is still on its way, or it was deleted after its retention"
        : "The workflow " + workflow + " has ended as " + status;
  }
}
