package dev.talma.workflow;

import dev.talma.TalmaException;

/// A workflow cannot succeed. In a step, this exception ends the attempts. In the function, it ends
/// the workflow after its undos. [WorkflowHandle#result] throws it if there is no result.
public class WorkflowFailedException extends TalmaException {
  private static final long serialVersionUID = 1L;

  /// Makes the exception.
  ///
  /// @param message why; it is stored
  public WorkflowFailedException(String message) {
    super(message);
  }
}
