package dev.talma;

/// The actor has stopped or crashed before its reply. The actor may have handled a part of the
/// request. The [reason][#reason()] says why the actor has ended. If the actor has crashed, the
/// cause of this exception is the exception of the actor. If an actor restarts after a crash, the
/// request that it was handling also fails with this exception.
public final class TargetStoppedException extends AskException {
  private static final long serialVersionUID = 1L;

  private final transient ExitReason reason;

  /// Called by the runtime.
  ///
  /// @param message what happened
  /// @param reason why the actor ended
  public TargetStoppedException(String message, ExitReason reason) {
    super(message);
    this.reason = reason;
    reason.failure().ifPresent(this::initCause);
  }

  /// {@return why the actor has ended; [ExitReason.Crashed] if it restarts}
  public ExitReason reason() {
    return reason;
  }
}
