package dev.talma;

/// Tells an actor that another actor has ended. The signal arrives after all messages from the
/// ended actor, except that it can overtake the stored messages of a durable actor.
///
/// @see Context#monitor(ActorRef)
/// @see Context#trapExits()
public sealed interface Signal permits Down, Exit {

  /// {@return the actor that has ended}
  ActorRef<?> ref();

  /// {@return why the actor has ended}
  ExitReason reason();
}
