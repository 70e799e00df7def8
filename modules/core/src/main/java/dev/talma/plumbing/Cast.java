package dev.talma.plumbing;

/// A system message that carries a message of the actor's protocol, such as the cast to a generic
/// server. If a durable actor sends a cast to a named actor, the store keeps the carried message.
/// The receiver then gets another object of this interface, with an equal message.
public interface Cast extends SystemMessage {

  /// {@return the message of the actor's protocol}
  @Override
  Object carried();
}
