package dev.talma;

/// The asked actor has called [ReplyTo#fail(Throwable)]. The cause of this exception is the
/// argument of `fail`.
public final class RequestFailedException extends AskException {
  private static final long serialVersionUID = 1L;

  /// Called by the runtime.
  ///
  /// @param message what happened
  /// @param cause why
  public RequestFailedException(String message, Throwable cause) {
    super(message, cause);
  }
}
