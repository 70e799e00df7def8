package dev.talma.durable;

/// Stands for the cause with which an actor has [failed][dev.talma.Context#fail] a request, when
/// [askOnce][dev.talma.ActorRef#askOnce(String, dev.talma.Request)] repeats the request. The store
/// keeps only the text of the first cause. An exception that the program has registered with
/// `Converters.registerException` keeps its class instead.
public final class RepeatedFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /// Called by the runtime.
  ///
  /// @param first the class and the message of the first cause
  public RepeatedFailure(String first) {
    super(first);
  }
}
