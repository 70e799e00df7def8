package dev.talma.otp;

import dev.talma.TalmaException;

/// A server got a message that its callback has no case for, such as a call with a message that the
/// server handles only as a cast. The server crashes with this exception.
public final class UnexpectedMessageException extends TalmaException {
  private static final long serialVersionUID = 1L;

  /// Made by [Server#unexpected(Object)].
  ///
  /// @param message names the server and the message
  public UnexpectedMessageException(String message) {
    super(message);
  }
}
