package dev.talma;

import dev.talma.spi.PlainText;

/// The superclass of all exceptions of Talma. The documentation of each subclass says whether the
/// message was sent or handled. The text of an exception is one line of [plain text][PlainText],
/// whatever the names and reasons in it contain.
public abstract class TalmaException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /// Creates an exception without a cause.
  ///
  /// @param message what happened
  protected TalmaException(String message) {
    super(PlainText.of(String.valueOf(message)));
  }

  /// Creates an exception with a cause.
  ///
  /// @param message what happened
  /// @param cause why
  protected TalmaException(String message, Throwable cause) {
    super(PlainText.of(String.valueOf(message)), cause);
  }
}
