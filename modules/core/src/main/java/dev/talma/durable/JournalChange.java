package dev.talma.durable;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The effect of a [Change] on the [Journal] of its actor.
///
/// @param clears whether the stored entries are deleted, before the new ones are added
/// @param entries the new entries, in their order
/// @param label replaces the stored label
/// @param hasWork replaces the stored mark
/// @param ended see [Journal#markEnded]; empty to leave that mark as it is
public record JournalChange(
    boolean clears,
    List<JournalEntry> entries,
    Optional<String> label,
    boolean hasWork,
    Optional<Instant> ended) {
  /// Makes a change that marks no end.
  ///
  /// @param clears whether the stored entries are deleted, before the new ones are added
  /// @param entries the new entries, in their order
  /// @param label replaces the stored label
  /// @param hasWork replaces the stored mark
  public JournalChange(
      boolean clears, List<JournalEntry> entries, Optional<String> label, boolean hasWork) {
    this(clears, entries, label, hasWork, Optional.empty());
  }
}
