package dev.talma.testkit;

import java.io.Serial;

/// Thrown if an expectation of a test is not met: the expected event did not happen in time, or
/// another event happened. All tools of the testkit throw this error, and every test framework
/// reports the error as a failure.
///
/// The message says what the test expected, what happened instead, and how long the test waited. If
/// the tool belongs to an actor system, the message also shows the state of all actors.
public final class ExpectationError extends AssertionError {
  @Serial private static final long serialVersionUID = 1L;

  /// Whether the message shows the state of the actors.
  private final boolean showsActors;

  ExpectationError(String message) {
    super(message);
    showsActors = false;
  }

  ExpectationError(String message, Throwable cause) {
    super(message, cause);
    showsActors = false;
  }

  /// @param actors the tree of the actors, with their states
  ExpectationError(String message, String actors) {
    super(message + "\n" + actors);
    showsActors = true;
  }

  /// {@return whether the message shows the state of the actors}
  public boolean showsActors() {
    return showsActors;
  }
}
