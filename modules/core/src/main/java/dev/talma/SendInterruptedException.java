package dev.talma;

/// The thread was interrupted while it waited for room in a bounded mailbox, or while it waited for
/// a new lease of its cluster node. The interrupt flag of the thread is set. The message was not
/// sent.
public final class SendInterruptedException extends TalmaException {
  private static final long serialVersionUID = 1L;

  /// Called by the runtime.
  ///
  /// @param message what happened
  public SendInterruptedException(String message) {
    super(message);
  }
}
