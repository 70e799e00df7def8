package dev.talma.internal;

import dev.talma.Request;
import dev.talma.internal.work.DurableWork;
import dev.talma.plumbing.SystemRequest;
import java.util.Optional;

/// A request to a durable actor, with an id. If the request arrives again with the same id, the
/// actor does not handle it again.
///
/// @param id unique among the requests to the same actor
/// @param repeated whether the actor may have handled the request already
/// @param message the request
/// @param nested whether Talma has made the id, for an ask of a durable actor
/// @param caller the name of the [dev.talma.plumbing.RetriedCaller]; empty if it is not known
/// @param idAtReceiver see [DurableWork.AskId#atReceiver()]
/// @param <M> the type of the receiver's messages
public record RepeatableRequest<M>(
    String id,
    boolean repeated,
    M message,
    boolean nested,
    Optional<String> caller,
    Optional<String> idAtReceiver)
    implements SystemRequest<Object> {

  public static <M> RepeatableRequest<M> of(
      DurableWork.AskId id, M message, boolean nested, Optional<String> caller) {
    return new RepeatableRequest<>(
        id.text(), id.isRepeated(), message, nested, caller, id.atReceiver());
  }

  @Override
  public Object carried() {
    return message;
  }

  @Override
  public Class<?> answeredAs() {
    return message.getClass();
  }

  /// {@return the message, with the type `Request`}
  Request<?, ?> request() {
    return (Request<?, ?>) message;
  }
}
