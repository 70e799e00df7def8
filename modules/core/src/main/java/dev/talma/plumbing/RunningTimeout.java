package dev.talma.plumbing;

import java.time.Duration;

/// A timeout of a server or a state machine that [moves][BehaviourContext#timeoutsFrom] with its actor.
/// The next actor of the name gets it as a system message, before its waiting messages.
///
/// The name and the content are strings, enum constants, numbers, UUIDs, durations or instants. The
/// content may be a message of the protocol, too. A content that is a
/// [dev.talma.ReplyTo] arrives closed, because a move fails each deferred reply.
///
/// @param kind tells the timeouts of a behaviour apart; only the behaviour reads it
/// @param name the name of the timeout
/// @param content the content of its event
/// @param left the remaining time; zero if the timeout is due
public record RunningTimeout(String kind, Object name, Object content, Duration left)
    implements SystemMessage {}
