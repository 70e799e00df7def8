package dev.talma.durable;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The cause of a [dev.talma.RequestFailedException] if the id of an
/// [askOnce][dev.talma.ActorRef#askOnce(String, dev.talma.Request)] belongs to another request.
/// That request had another class, or other values. The new request was not handled.
///
/// If the first request had the same class, this exception has its outcome: either [#firstReply()],
/// or the first failure as its cause.
///
/// Also the cause of the [IllegalStateException] if a workflow is started again with another input,
/// or gets another signal with a used id.
public final class ReusedIdException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  private final transient @Nullable Object firstReply;

  /// Called by the runtime.
  ///
  /// @param message what happened
  public ReusedIdException(String message) {
    this(message, Optional.empty(), Optional.empty());
  }

  /// Called by the runtime.
  ///
  /// @param message what happened
  /// @param firstReply empty if the reply to the first request is not known
  /// @param cause the failure of the first request, or why its reply cannot be read; empty if there
  ///   is neither
  public ReusedIdException(String message, Optional<Object> firstReply, Optional<Throwable> cause) {
    super(message, cause.orElse(null));
    this.firstReply = firstReply.orElse(null);
  }

  /// {@return the reply to the first request with this id} It is empty if that request had another
  /// class, has failed, has no stored reply, or was erased.
  public Optional<Object> firstReply() {
    return Optional.ofNullable(firstReply);
  }
}
