package dev.talma.durable;

import dev.talma.TalmaException;

/// Thrown if the store has rejected a change of a durable actor, for example because the state is
/// too large or cannot be written as text. The actor crashes with this exception. The store keeps
/// the last state that it has accepted.
public final class StateNotStoredException extends TalmaException {
  private static final long serialVersionUID = 1L;

  /// Called by the runtime.
  ///
  /// @param message names the actor and the reason
  /// @param cause the failure
  public StateNotStoredException(String message, Throwable cause) {
    super(message, cause);
  }
}
