package dev.talma.durable;

/// The cause of a [dev.talma.RequestFailedException] if the id of an
/// [askOnce][dev.talma.ActorRef#askOnce(String, dev.talma.Request)] belongs to another request.
/// That request had another class, or [other values][dev.talma.ActorType#withRequestComparison()].
///
/// Also the cause of the [IllegalStateException] if a workflow is started again with another input.
public final class ReusedIdException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  /// Called by the runtime.
  ///
  /// @param message what happened
  public ReusedIdException(String message) {
    super(message);
  }
}
