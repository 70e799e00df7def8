package dev.talma;

/// The node of the actor was lost. The message of the exception says whether the request was not
/// sent, or whether the actor may have handled it.
public final class NodeLostException extends AskException {
  private static final long serialVersionUID = 1L;

  /// Called by the runtime.
  ///
  /// @param message what happened
  public NodeLostException(String message) {
    super(message);
  }
}
