package dev.talma;

/// Thrown in an actor whose child has crashed and has escalated the crash: see
/// [Supervision#escalate()]. The message of this exception names the crashed child. The cause is
/// the exception of the actor that crashed first, even if the crash passed through many levels of
/// owners.
public final class EscalatedException extends TalmaException {
  private static final long serialVersionUID = 1L;

  /// Called by the runtime.
  ///
  /// @param message what happened
  /// @param cause why
  public EscalatedException(String message, Throwable cause) {
    super(message, cause);
  }
}
