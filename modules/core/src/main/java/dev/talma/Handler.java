package dev.talma;

/// The code of an actor of the handler style. The runtime calls the handler for each message,
/// one at a time. An idle actor needs no thread. The fields of the handler are the state of the
/// actor. Each call sees all fields as the previous call left them, even if it runs on another
/// thread.
///
/// *Threading*: many handlers share a few virtual threads. A call may block: the other actors
/// continue to run. A call that computes for a long time keeps one core busy.
///
/// *Thread-locals*: a `ThreadLocal` that a handler sets stays on the shared thread, and another
/// actor may read it. Remove the value in a `finally` block, or use a [ScopedValue]. Actors of the
/// loop style do not have this problem, because each of them has a thread of its own.
///
/// @param <M> the type of the messages
@FunctionalInterface
public interface Handler<M> {

  /// Runs before the first message, at each start and restart.
  ///
  /// @param ctx the context of the actor
  /// @throws Exception any exception is a crash
  default void init(Context<M> ctx) throws Exception {}

  /// Handles one message.
  ///
  /// @param message the message
  /// @param ctx the context of the actor
  /// @throws Exception any exception is a crash
  void handle(M message, Context<M> ctx) throws Exception;

  /// Runs after the last message: when the actor stops, and after each crash, even if the actor
  /// then restarts. This method does not run if the actor was killed, or if [#init(Context)] has
  /// thrown an exception.
  ///
  /// @param reason why the actor stops or restarts
  /// @param ctx the context of the actor
  /// @throws Exception an exception is logged, and the exit reason stays. A durable actor
  ///   discards the changes and the output of this method
  default void terminate(ExitReason reason, Context<M> ctx) throws Exception {}
}
