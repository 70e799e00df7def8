package dev.talma.store.internal.projection;

import dev.talma.durable.EventStore.History;
import java.util.Map;
import java.util.Optional;

/// The position of a [Projection], tied to the [History] in which the projection has reached it.
///
/// @param stamp empty if it is not known, as in data of format 2
public record ProjectionPosition(long position, Optional<Integer> stamp) {
  static ProjectionPosition unstamped(long position) {
    return new ProjectionPosition(position, Optional.empty());
  }

  static ProjectionPosition in(History history, long position) {
    return new ProjectionPosition(
        position,
        Optional.ofNullable(history.stamps().ceilingEntry(position))
            .filter(range -> position > history.deleted() || range.getKey() == position)
            .filter(_ -> position > 0)
            .map(Map.Entry::getValue));
  }

  /// {@return whether the history lacks this position, or has another event there}
  boolean contradicts(History history) {
    Optional<Integer> there = in(history, position).stamp;
    return position > history.head()
        || (stamp.isPresent() && there.isPresent() && !stamp.equals(there));
  }

  /// {@return whether the stamp shows that this position is from the history}
  boolean belongsTo(History history) {
    return stamp.isPresent() && equals(in(history, position));
  }
}
