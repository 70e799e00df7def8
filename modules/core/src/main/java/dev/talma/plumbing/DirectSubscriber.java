package dev.talma.plumbing;

import java.util.concurrent.Flow;

/// A subscriber that never blocks. A stream of an actor calls it from an actor, instead of starting
/// a thread. So when all actors are idle, no event is on its way; the probes of the testkit rely on that.
///
/// @param <E> the type of the events
public interface DirectSubscriber<E> extends Flow.Subscriber<E> {}
