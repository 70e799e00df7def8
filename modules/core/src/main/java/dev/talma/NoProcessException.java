package dev.talma;

/// The actor had ended before the ask. No actor has handled the request. The [reason][#reason()]
/// says why the actor had ended. If the actor had crashed, the cause of this exception is the
/// exception of the actor.
public final class NoProcessException extends AskException {
  private static final long serialVersionUID = 1L;

  private final transient ExitReason reason;

  /// Called by the runtime.
  ///
  /// @param message what happened
  /// @param reason why the actor had ended
  public NoProcessException(String message, ExitReason reason) {
    super(message);
    this.reason = reason;
    reason.failure().ifPresent(this::initCause);
  }

  /// {@return why the actor had ended; [ExitReason.NoProcess] if there never was such an actor}
  public ExitReason reason() {
    return reason;
  }
}
