package dev.talma.cluster;

import dev.talma.AskException;

/// Thrown when a message cannot be sent to another node: the message contains a value of a class
/// that may not be sent, the message is too long, or the other node would not understand the
/// message. Nothing was sent.
public final class NotSendableException extends AskException {
  private static final long serialVersionUID = 1L;

  /// Called by the runtime.
  ///
  /// @param message what is wrong
  public NotSendableException(String message) {
    super(message);
  }

  /// Called by the runtime.
  ///
  /// @param message what is wrong
  /// @param cause the exception that is the reason
  public NotSendableException(String message, Throwable cause) {
    super(message, cause);
  }
}
