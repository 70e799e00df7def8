package dev.talma.workflow;

import dev.talma.TalmaException;
import java.time.Duration;

/// An undo has found no side effect of its step. Throw it inside a [tied undo][StepOptions#withUndo],
/// for example if the bank knows no such payment. A slow bank may still book that payment.
///
/// If the step has no stored success, the exception ends the undo only in an attempt that began at
/// least the *grace period* after the step's end. Until then, the workflow is
/// [waiting][WorkflowStatus.Phase#WAITING], uses up no attempt, and logs no warning. Then Talma repeats
/// the undo with the same key. Later undos, [Workflow#compensate()], the pivot and the return wait
/// meanwhile.
///
/// After a successful step, in a [Workflow#undo] and in a step, the exception is an ordinary failure
/// of the attempt.
public final class NothingToUndoException extends TalmaException {
  private static final long serialVersionUID = 1L;

  /// How long after the step's end its side effect can still appear.
  private final Duration gracePeriod;

  /// Makes the exception with a grace period of ten minutes.
  ///
  /// @param message what the undo has not found; the status of the waiting workflow shows it
  public NothingToUndoException(String message) {
    this(message, Duration.ofMinutes(10));
  }

  /// Makes the exception with another grace period.
  ///
  /// @param message what the undo has not found; the status of the waiting workflow shows it
  /// @param gracePeriod zero or positive
  public NothingToUndoException(String message, Duration gracePeriod) {
    super(message);
    if (gracePeriod.isNegative()) {
      throw new IllegalArgumentException(
          "The grace period of an undo must not be negative, but is " + gracePeriod);
    }
    this.gracePeriod = gracePeriod;
  }

  /// {@return how long after the step's end its side effect can still appear}
  public Duration gracePeriod() {
    return gracePeriod;
  }
}
