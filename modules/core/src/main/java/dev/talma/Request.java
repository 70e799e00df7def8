package dev.talma;

/// A message that wants a reply. The type parameters name the *protocol*, which is the type of all
/// messages of the actor, and the type of the reply. So the compiler checks
/// `int n = ref.ask(new Get())`.
///
/// {@snippet :
/// sealed interface Counter {
///   record Increment(int amount) implements Counter {}
///   record Get() implements Counter, Request<Counter, Integer> {}
/// }
/// }
///
/// The actor answers with [Context#reply(Request, Object)] on each path of its code, or the ask
/// fails with a [NotAnsweredException]. A reply is never null; use [Done] for "no result". For an
/// expected failure, reply with a value that says so, or call [Context#fail].
///
/// A program can also send a request with [ActorRef#send(Object)]. The reply is then dropped and
/// counted.
///
/// @param <M> the protocol of the request. The class of the request must also implement the
///   protocol; the runtime checks this when the request is sent
/// @param <R> the type of the reply
@SuppressWarnings("unused") // the compiler needs both type parameters
public interface Request<M, R> {}
