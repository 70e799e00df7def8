package dev.talma.plumbing;

/// A message for the behaviour that an actor is built on, such as a generic server. A system
/// message does not belong to the actor's protocol. So its sender need not know the protocol, and
/// the protocol need not list system messages. A behaviour defines its own system messages, and
/// gets them through [BehaviourContext#onSystemMessage(java.util.function.Predicate)].
///
/// In all other ways, a system message is like other messages: it arrives in the order of sending,
/// it is counted, and the bound of the mailbox applies to it. If the actor's code takes no system
/// messages, the system message becomes a dead letter
/// ([DeadLetter.Reason.NOT_UNDERSTOOD][dev.talma.observation.DeadLetter.Reason#NOT_UNDERSTOOD]).
///
/// @see SystemMessages
/// @see SystemRequest
public interface SystemMessage {

  /// {@return the object whose class name logs and events show if this message crashes the actor}
  /// The result is this object, unless this object only carries a message of the protocol.
  default Object carried() {
    return this;
  }
}
