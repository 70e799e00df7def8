package dev.talma.plumbing;

/// A [SystemMessage] that wants a reply.
///
/// @param <R> the type of the reply
/// @see SystemMessages#ask(dev.talma.ActorRef, SystemRequest, java.time.Duration)
@SuppressWarnings("unused") // the compiler needs the type parameter
public interface SystemRequest<R> extends SystemMessage {

  /// {@return the class of the request that determines the type of the reply} The result is the
  /// class of this request, unless this request only carries another request, which determines the
  /// type of the reply.
  default Class<?> answeredAs() {
    return getClass();
  }
}
