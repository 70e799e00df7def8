package dev.talma.workflow;

import dev.talma.TalmaException;
import dev.talma.workflow.internal.model.Call;

/// Tells the function that its workflow was [cancelled][WorkflowHandle#cancel()]. If the function
/// does not catch it, the workflow ends after its undos.
///
/// Catching the exception does not help: each later step, wait or pivot throws it again, and the
/// workflow ends as cancelled.
public final class WorkflowCancelledException extends TalmaException {
  private static final long serialVersionUID = 1L;

  WorkflowCancelledException(Call place) {
    super("Cancelled at the " + place);
  }
}
