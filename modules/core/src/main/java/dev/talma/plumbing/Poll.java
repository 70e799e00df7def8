package dev.talma.plumbing;

/// Marks a request that only waits until something has ended. Its timeout means "not yet": metrics
/// count the ask as cancelled, and the request becomes no dead letter.
///
/// A [SystemRequest] with this mark has no effect, so a durable actor sends it before its commit.
public interface Poll {}
