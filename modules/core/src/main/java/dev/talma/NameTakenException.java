package dev.talma;

/// Thrown if the owner of a new actor already has a living actor with the same name. No actor was
/// started.
public final class NameTakenException extends TalmaException {
  private static final long serialVersionUID = 1L;

  /// Called by the runtime.
  ///
  /// @param message what happened
  public NameTakenException(String message) {
    super(message);
  }
}
