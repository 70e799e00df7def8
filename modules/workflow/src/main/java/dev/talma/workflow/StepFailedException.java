package dev.talma.workflow;

import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Failure;

/// A step has failed for good. The exception is made from the journal, so it is the same in each
/// replay, and has no cause. If the function does not catch it, the workflow fails.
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
