package dev.talma.workflow;

/// The external service has said no, and this attempt has had no side effect. Throw it inside a step,
/// for example for a declined card. The step fails at once, so the function gets a
/// [StepFailedException].
///
/// If no earlier attempt can have begun, the step's undo does not run. After a failed attempt or a
/// crash, the undo still runs: the first attempt may have charged the card, and lost its answer.
///
/// Never throw it for a timeout, or after a part of the step has had an effect. In an undo or in the
/// function, it acts as any other [WorkflowFailedException].
public final class StepRejectedException extends WorkflowFailedException {
  private static final long serialVersionUID = 1L;

  /// Makes the exception.
  ///
  /// @param message the reason for the rejection, which Talma stores
  public StepRejectedException(String message) {
    super(message);
  }
}
