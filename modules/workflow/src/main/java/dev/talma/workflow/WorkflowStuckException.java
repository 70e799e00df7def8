package dev.talma.workflow;

import dev.talma.TalmaException;

/// Says why a workflow is [stuck][WorkflowStatus.Phase#STUCK]. The actor that runs the function
/// crashes with this exception, so the log, the observer and the testkit show it.
public final class WorkflowStuckException extends TalmaException {
  private static final long serialVersionUID = 1L;

  WorkflowStuckException(Object workflow, String detail, Throwable cause) {
    super(
        "The workflow %s is stuck: %s. Nothing is lost or undone. Deploy a fix, and the workflow continues within a minute. You can also cancel or abandon it"
            .formatted(workflow, detail),
        cause);
  }
}
