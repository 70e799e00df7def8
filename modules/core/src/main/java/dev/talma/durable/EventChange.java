package dev.talma.durable;

import java.util.List;

/// The effect of a [Change] on the events of its actor.
///
/// @param deletesUpTo the stored events up to this number are deleted; 0 for none
/// @param events the new events as JSON, in their order; their numbers are above `deletesUpTo`
public record EventChange(long deletesUpTo, List<Event<String>> events) {}
