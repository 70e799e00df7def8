package dev.talma.plumbing;

import java.util.List;

/// Says whether the enter event of a durable machine's state has set its [stored timeouts][StoredTimeout].
///
/// @param state names the state
/// @param areSet false between a transition and the end of its enter event, which may commit in between
/// @param reminders the keys of the timeouts; empty if they are not set, or if only the store has said so
public record EnterTimeouts(String state, boolean areSet, List<String> reminders) {}
