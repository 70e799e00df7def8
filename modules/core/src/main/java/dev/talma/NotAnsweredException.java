package dev.talma;

/// The actor has handled the request, but has neither replied nor called
/// [Context#deferReply(Request)]. A request without any reply is a mistake in the actor's code.
public final class NotAnsweredException extends AskException {
  private static final long serialVersionUID = 1L;

  /// Called by the runtime.
  ///
  /// @param message what happened
  public NotAnsweredException(String message) {
    super(message);
  }
}
