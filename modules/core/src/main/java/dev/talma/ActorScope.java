package dev.talma;

import java.time.Duration;

/// Actors that live as long as a block of code. At the end of the block, the scope stops its actors
/// in the reverse order of their start, and waits until they have ended.
///
/// {@snippet :
/// try (var scope = system.scope()) {
///   var worker = scope.spawn("worker", worker());
///   worker.ask(new Work());
/// } // the worker is gone here
/// }
///
/// The actor or system that made the scope owns it. If the owner ends, the scope ends, too.
///
/// *Threading*: every thread may call every method. But an actor of the scope must not wait for the
/// end of the scope, because the actor would wait for itself.
public interface ActorScope extends ActorOwner, AutoCloseable {

  /// Starts an actor in the scope.
  ///
  /// @param name unique in the scope
  /// @param actor the actor's code
  /// @param <M> the type of the actor's messages
  /// @return the reference
  /// @throws NameTakenException if a living actor of the scope has the name
  /// @throws SystemClosedException if the scope is closed
  @Override
  <M> ActorRef<M> spawn(String name, Actor<M> actor);

  /// As [#spawn(String, Actor)], with a name that the system makes up.
  ///
  /// @param actor the actor's code
  /// @param <M> the type of the actor's messages
  /// @return the reference
  @Override
  <M> ActorRef<M> spawn(Actor<M> actor);

  /// Waits until all actors of the scope have ended by themselves. The scope stays open.
  ///
  /// @param timeout the longest wait
  /// @return whether all actors of the scope have ended
  /// @throws InterruptedException if the waiting thread is interrupted
  boolean awaitTermination(Duration timeout) throws InterruptedException;

  /// Stops the actors of the scope in the reverse order of their start, and waits until they have
  /// ended. The scope kills an actor that takes longer than its [stop
  /// timeout][Actor#stopTimeout(Duration)]. If the waiting thread is interrupted, the scope kills
  /// all its actors, and the interrupt flag stays set.
  ///
  /// @throws IllegalStateException if an actor of the scope calls this method, because the actor
  ///   would wait for itself
  @Override
  void close();
}
