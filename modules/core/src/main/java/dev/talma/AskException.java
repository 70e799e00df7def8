package dev.talma;

/// An ask got no reply. Each kind of failure has its own subclass, so `catch (AskException e)`
/// catches all of them. An actor that asks itself gets a plain `AskException`. The stack trace is
/// the stack trace of the asker; [ActorRef#askAsync(Request)] has one exception. If the asked actor has thrown an exception, this exception is the
/// cause.
///
/// Sending a message can throw some of the subclasses, too: see [ActorRef#send(Object)].
public class AskException extends TalmaException {
  private static final long serialVersionUID = 1L;

  /// Called by the runtime.
  ///
  /// @param message what happened
  public AskException(String message) {
    super(message);
  }

  /// Called by the runtime.
  ///
  /// @param message what happened
  /// @param cause why
  public AskException(String message, Throwable cause) {
    super(message, cause);
  }

  /// {@return the exception that an ask throws for this failure}
  ///
  /// @param failure why a request was not sent
  public static AskException of(TalmaException failure) {
    return failure instanceof AskException same
        ? same
        : new AskException(String.valueOf(failure.getMessage()), failure);
  }
}
