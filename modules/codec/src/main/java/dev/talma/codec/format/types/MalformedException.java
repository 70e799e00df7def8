package dev.talma.codec.format.types;

import dev.talma.TalmaException;

/// Thrown if a value cannot be read, because its bytes or its JSON are invalid or do not match the
/// present classes.
public final class MalformedException extends TalmaException {
  private static final long serialVersionUID = 1L;

  /// Called by the codec.
  ///
  /// @param message what is wrong
  public MalformedException(String message) {
    super(message);
  }

  public MalformedException(String message, Throwable cause) {
    super(message, cause);
  }
}
