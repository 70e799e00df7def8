package dev.talma;

/// The asked actor cannot reply, because it waits for a reply of the asker, directly or through
/// other actors. The message of the exception names the actors. The request is not handled.
///
/// To avoid a deadlock, at least one of the actors must not block: it can use [Context#ask], or
/// send a message instead of a request.
public final class AskDeadlockException extends AskException {
  private static final long serialVersionUID = 1L;

  /// Called by the runtime.
  ///
  /// @param message what happened
  public AskDeadlockException(String message) {
    super(message);
  }
}
