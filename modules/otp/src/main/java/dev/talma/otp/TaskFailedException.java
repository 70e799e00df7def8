package dev.talma.otp;

import dev.talma.ExitReason;
import dev.talma.TalmaException;

/// A task ended without a result. The stack trace shows the caller that waits for the task. If the
/// work threw an exception, this exception is the cause, and has the stack trace of the work.
public final class TaskFailedException extends TalmaException {
  private static final long serialVersionUID = 1L;

  private final transient ExitReason reason;

  TaskFailedException(String message, ExitReason reason) {
    super(message);
    this.reason = reason;
    reason.failure().ifPresent(this::initCause);
  }

  /// {@return why the task ended: crashed if the work threw, killed if the task was cancelled}
  public ExitReason reason() {
    return reason;
  }
}
