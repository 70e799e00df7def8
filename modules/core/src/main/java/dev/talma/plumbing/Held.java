package dev.talma.plumbing;

/// A message on hold: its actor has taken it out of the mailbox, and has not handled it yet. The
/// message keeps its sender and its pending reply. If the actor restarts, the message goes back to
/// the front of the mailbox, unless it came from a timer, an ask, a monitor or a subscription of
/// the former run. If the actor ends, the message becomes a dead letter.
///
/// *Threading*: only the actor that has put the message on hold may use this object.
///
/// @param <M> the type of the message
/// @see BehaviourContext#hold()
public interface Held<M> {

  /// {@return the message} Do not call this for a [SystemMessage]: a system message has another
  /// type, so the caller gets a `ClassCastException`.
  M message();

  /// Puts the message back to the front of the mailbox. A second call does nothing.
  void redeliver();
}
