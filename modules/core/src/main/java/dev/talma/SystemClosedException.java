package dev.talma;

/// Thrown if a new actor cannot start, because its owner has ended or is ending. The owner is a
/// system, a scope or an actor. No actor was started.
public final class SystemClosedException extends TalmaException {
  private static final long serialVersionUID = 1L;

  /// Called by the runtime.
  ///
  /// @param message what happened
  public SystemClosedException(String message) {
    super(message);
  }
}
