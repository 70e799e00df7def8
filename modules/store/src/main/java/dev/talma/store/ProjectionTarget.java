package dev.talma.store;

import dev.talma.ActorSystem;

/// Applies the events of a [Projection], and keeps its position together with their effects. Each
/// change names the position from which it begins, so two callers cannot apply the same event.
///
/// *Threading*: any thread.
interface ProjectionTarget {
  long position(ActorSystem system) throws Exception;

  /// Applies a [page][EventFeed#page] of events, unless the position is not `from` any more.
  ///
  /// @return the position afterwards
  long advance(ActorSystem system, long from, long head, int limit) throws Exception;

  /// {@return false if the position is not `from` any more}
  boolean skip(ActorSystem system, long from, long to) throws Exception;
}
