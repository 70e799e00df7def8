package dev.talma;

/// The actor has to end now. A selective receive throws this exception if the actor is asked to
/// stop. If the actor was killed, other methods of Talma, such as `send`, also throw this
/// exception. Do not catch this exception. An actor that does not catch this exception ends with
/// the reason of the stop or the kill, not with a crash.
public final class ActorStoppingException extends TalmaException {
  private static final long serialVersionUID = 1L;

  /// Called by the runtime.
  ///
  /// @param message what happened
  public ActorStoppingException(String message) {
    super(message);
  }
}
