package dev.talma.codec.format.types;

import dev.talma.TalmaException;

/// Thrown if a value cannot be written: it contains something that cannot be sent or stored, it is
/// too large, or the other node would not understand it. No bytes are written.
public final class UnwritableException extends TalmaException {
  private static final long serialVersionUID = 1L;

  /// Called by the codec and by a [RefCodec].
  ///
  /// @param message what is wrong
  public UnwritableException(String message) {
    super(message);
  }

  /// Called by the codec and by a [RefCodec].
  ///
  /// @param message what is wrong
  /// @param cause the cause
  public UnwritableException(String message, Throwable cause) {
    super(message, cause);
  }
}
