package dev.talma;

/// No reply came within the timeout. The actor may have handled the request. If the request still
/// waits in the mailbox, the actor will not handle it. A late reply is dropped and counted.
public final class AskTimeoutException extends AskException {
  private static final long serialVersionUID = 1L;

  /// Called by the runtime.
  ///
  /// @param message what happened
  public AskTimeoutException(String message) {
    super(message);
  }
}
