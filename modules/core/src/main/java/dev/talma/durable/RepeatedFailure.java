package dev.talma.durable;

/// Stands for the cause with which an actor has [failed][dev.talma.Context#fail] a request, when
/// [askOnce][dev.talma.ActorRef#askOnce(String, dev.talma.Request)] repeats the request. An exception
/// of the application, a common exception of the JDK, and one that the program has registered with
/// `Converters.registerException` keep their classes instead.
public final class RepeatedFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /// Called by the runtime.
  ///
  /// @param first the class and the message of the first cause
  public RepeatedFailure(String first) {
    super(first);
  }
}
