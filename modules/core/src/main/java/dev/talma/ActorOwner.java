package dev.talma;

/// Starts actors and owns them. An owner is a system, a scope, or the [Context] of an actor. Each
/// actor has one owner. When the owner ends, the actor ends, too.
///
/// If your own method starts actors, give it a parameter of this type. The caller then chooses the
/// owner.
///
/// *Threading*: any thread may call the methods of a system or a scope; only the actor itself may
/// call the methods of its [Context].
public interface ActorOwner {

  /// Starts an actor.
  ///
  /// @param name unique among the living actors of this owner; any string of 1 to 255 characters
  /// @param actor the actor's code
  /// @param <M> the type of the actor's messages
  /// @return the reference
  /// @throws NameTakenException if a living actor of this owner has the name
  /// @throws IllegalArgumentException if the name is empty or too long
  /// @throws SystemClosedException if the owner is closed or ending
  <M> ActorRef<M> spawn(String name, Actor<M> actor);

  /// As [#spawn(String, Actor)], with a name that the system makes up.
  ///
  /// @param actor the actor's code
  /// @param <M> the type of the actor's messages
  /// @return the reference
  <M> ActorRef<M> spawn(Actor<M> actor);
}
