package dev.talma;

/// Thrown by [ActorSystem#close()] if the shutdown has lost work, such as the messages of an actor that
/// was too slow, a clean-up that was killed, or a change that the store has not taken. The system has
/// closed completely. The message names the actors.
public final class UnfinishedWorkException extends TalmaException {
  private static final long serialVersionUID = 1L;

  /// Called by the runtime.
  ///
  /// @param message which actors had unfinished work, and what to do
  public UnfinishedWorkException(String message) {
    super(message);
  }
}
