package dev.talma.store.internal.projection;

import dev.talma.ActorSystem;

/// Applies the events of a [Projection], and keeps its position together with their effects. Each
/// change names the position from which it begins, so two callers cannot apply the same event.
///
/// *Threading*: any thread.
public interface ProjectionTarget {
  /// The run of the driver that wants a page.
  interface Run {
    /// {@return whether no further event may begin}
    boolean isStopped();

    /// {@return whether the program's code was interrupted, and so may have left an event half
    /// done}
    boolean isKilled();
  }

  /// Refuses the start of a system in which this target can never work.
  default void checkAtStart() {}

  ProjectionPosition projectionPosition(ActorSystem system) throws Exception;

  /// Applies a [page][EventFeed#page] of events, or its first events if the time is over.
  ///
  /// @return the position afterwards. It may be `from` if the stored position or the history of the
  ///   store has changed
  ProjectionPosition advance(
      ActorSystem system, ProjectionPosition from, long head, int limit, Run run) throws Exception;

  /// Sets the position, and applies nothing. {@return false if the position is not `from` any more}
  boolean move(ActorSystem system, long from, ProjectionPosition to) throws Exception;

  /// {@return whether a durable actor runs the program's code} Its position is restored together
  /// with the events, and so needs no stamp. Each call is an ask, which can fail on its way.
  boolean isActor();

  /// {@return whether a page blocks all other writers of its database}
  boolean blocksWriters();
}
