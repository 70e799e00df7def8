package dev.talma.plumbing;

/// Marks a request with which Talma itself waits for an actor in memory, as in a subscription. Such
/// a request has no stored effect, so a durable actor may wait for it after a save. The same holds
/// for each [SystemRequest].
public interface InternalRequest {}
