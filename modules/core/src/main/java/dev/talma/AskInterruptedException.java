package dev.talma;

/// The thread that waited for a reply was interrupted. The interrupt flag of the thread is set. The
/// actor may have handled the request. If the request still waits in the mailbox, the actor will
/// not handle it.
public final class AskInterruptedException extends AskException {
  private static final long serialVersionUID = 1L;

  /// Called by the runtime.
  ///
  /// @param message what happened
  public AskInterruptedException(String message) {
    super(message);
  }
}
