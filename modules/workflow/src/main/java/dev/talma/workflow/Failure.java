package dev.talma.workflow;

import java.util.Objects;

/// An exception as it is stored.
///
/// @param exception the name of its class
record Failure(String exception, String message) {
  private static final int LONGEST = 2_000;

  Failure {
    message = message.length() > LONGEST ? message.substring(0, LONGEST) : message;
  }

  static Failure of(Throwable thrown) {
    return new Failure(
        thrown.getClass().getName(), Objects.requireNonNullElse(thrown.getMessage(), ""));
  }

  /// {@return a failure that needs no name of a class}
  static Failure of(String message) {
    return new Failure(WorkflowFailedException.class.getName(), message);
  }

  @Override
  public String toString() {
    if (exception.equals(WorkflowFailedException.class.getName())) {
      return message;
    }
    return message.isEmpty() ? exception : exception + ": " + message;
  }
}
