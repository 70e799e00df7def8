package dev.talma.plumbing;

/// Marks a message that a behaviour sends to itself, and that the program never sees. A rejection leaves
/// the timers of such messages to the [behaviour][BehaviourContext#onRollback(Runnable)].
public interface BehaviourMessage {}
