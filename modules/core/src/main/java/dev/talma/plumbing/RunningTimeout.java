package dev.talma.plumbing;

import java.time.Duration;

/// A timeout of a server or a state machine that [moves][BehaviourContext#timeoutsFrom] with its actor.
/// The next actor of the name gets it as a system message, before its waiting messages.
///
/// The name and the content may be the same values as in a [StoredTimeout]. A content that is a
/// [dev.talma.ReplyTo] arrives closed, because a move fails each deferred reply.
///
/// @param kind tells the timeouts of a behaviour apart; only the behaviour reads it
/// @param name the name of the timeout
/// @param content the content of its event
/// @param left the remaining time; zero if the timeout is due
public record RunningTimeout(String kind, Object name, Object content, Duration left)
    implements SystemMessage {}
