package dev.talma;

/// A bounded mailbox was full. The message was not sent. A send and an ask can both throw this
/// exception.
public final class MailboxFullException extends AskException {
  private static final long serialVersionUID = 1L;

  /// Called by the runtime.
  ///
  /// @param message what happened
  public MailboxFullException(String message) {
    super(message);
  }
}
