package dev.talma.workflow;

import dev.talma.TalmaException;

/// Fails a step or a workflow without a retry.
///
/// Thrown inside a step, it fails that step at once, and the step keeps its undo. If the attempt
/// has had no side effect, throw a [StepRejectedException] instead. Thrown by the workflow's
/// function, it runs the undos, and the workflow ends as failed.
///
/// [WorkflowHandle#result] throws this exception if the workflow has ended without a result.
public class WorkflowFailedException extends TalmaException {
  private static final long serialVersionUID = 1L;

  /// Makes the exception.
  ///
  /// @param message the reason for the failure, which Talma stores
  public WorkflowFailedException(String message) {
    super(message);
  }
}
