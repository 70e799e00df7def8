package dev.talma.durable;

import dev.talma.TalmaException;

/// Thrown if a stored value cannot be read with the current classes. The store does not change the
/// value.
public final class UnreadableStateException extends TalmaException {
  private static final long serialVersionUID = 1L;

  /// Creates an exception without a cause.
  ///
  /// @param message names the value and the reason, and says what to do
  public UnreadableStateException(String message) {
    super(message);
  }

  /// Creates an exception with a cause.
  ///
  /// @param message names the value and the reason, and says what to do
  /// @param cause the failure
  public UnreadableStateException(String message, Throwable cause) {
    super(message, cause);
  }
}
