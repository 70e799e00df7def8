package dev.talma;

/// The superclass of all exceptions of Talma. The documentation of each subclass says whether the
/// message was sent or handled.
public abstract class TalmaException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /// Creates an exception without a cause.
  ///
  /// @param message what happened
  protected TalmaException(String message) {
    super(message);
  }

  /// Creates an exception with a cause.
  ///
  /// @param message what happened
  /// @param cause why
  protected TalmaException(String message, Throwable cause) {
    super(message, cause);
  }
}
