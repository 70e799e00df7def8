package dev.talma;

/// A message that wants a reply. The type parameters name the protocol and the type of the reply.
/// So the compiler checks `int n = ref.ask(new Get())`.
///
/// {@snippet :
/// sealed interface Counter {
///   record Increment(int amount) implements Counter {}
///   record Get() implements Counter, Request<Counter, Integer> {}
/// }
/// }
///
/// A program can also send a request with [ActorRef#send(Object)]. The reply is then dropped and
/// counted.
///
/// @param <M> the protocol of the request. The class of the request must also implement the
///   protocol; the runtime checks this when the request is sent
/// @param <R> the type of the reply
@SuppressWarnings("unused") // the compiler needs both type parameters
public interface Request<M, R> {}
