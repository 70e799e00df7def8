package dev.talma.plumbing;

/// The message of a reminder that stands for a timeout of a durable state machine. It is no message of
/// the actor's protocol, and `Context.reminders()` leaves such a reminder out.
///
/// The name and the content are simple values, enum constants or records. The content may be a message
/// of the protocol, too.
///
/// @param isOfState whether a change of the machine's state ends this timeout
/// @param name the name of the timeout; for the timeout of a state, a text that names that state
/// @param content the content of the event
public record StoredTimeout(boolean isOfState, Object name, Object content) {}
