package dev.talma.workflow;

import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Failure;

/// A step has failed, and gets no further attempt. Talma builds this exception from the journal, so
/// that it is the same in each replay. Its cause is therefore null: [#exception()] and [#reason()]
/// describe the original exception. If the function does not catch the failure, the workflow fails.
/// After a [pivot][Workflow#pivot] that protects an undo, the workflow is stuck instead.
public final class StepFailedException extends WorkflowFailedException {
  private static final long serialVersionUID = 1L;

  /// The name of the step.
  private final String step;

  /// The name of the class of the last attempt's exception.
  private final String exception;

  /// The message of that exception.
  private final String reason;

  /// The stack trace of that exception.
  private final String trace;

  StepFailedException(Call call, Failure failure) {
    super("The " + call + " has failed: " + failure);
    this.step = call.name();
    this.exception = failure.exception();
    this.reason = failure.message();
    this.trace = failure.trace().orElse("");
  }

  /// {@return the name of the step}
  public String step() {
    return step;
  }

  /// {@return the name of the class of the last attempt's exception, such as `java.io.IOException`}
  public String exception() {
    return exception;
  }

  /// {@return the message of the last attempt's exception, up to 2,000 characters}
  public String reason() {
    return reason;
  }

  /// {@return the stack trace of the last attempt's exception, with its causes; empty if none is
  /// stored}
  public String trace() {
    return trace;
  }
}
