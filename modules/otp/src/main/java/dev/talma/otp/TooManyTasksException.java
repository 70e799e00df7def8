package dev.talma.otp;

import dev.talma.TalmaException;

/// A [TaskSupervisor] has rejected a task, because the supervisor has its maximum number of tasks
/// or is stopping. The task was not started.
public final class TooManyTasksException extends TalmaException {
  private static final long serialVersionUID = 1L;

  TooManyTasksException(String message) {
    super(message);
  }
}
