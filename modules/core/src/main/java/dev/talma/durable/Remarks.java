package dev.talma.durable;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The parts of a [Change] that only a store of [format][Store#format()] 2 or 3 keeps.
///
/// @param failures new entries; each replaces the stored entry with the same id
/// @param endedFailures the ids of the entries to delete; `failures` contains none of these ids
/// @param notes notes on the change's replies and late replies, by [StoredReply#request()]
/// @param journal format 3: the change of the actor's journal; empty if the journal stays as it is
public record Remarks(
    List<StoredFailure> failures,
    List<String> endedFailures,
    Map<String, RequestNote> notes,
    Optional<JournalChange> journal) {

  /// Makes remarks that leave the journal as it is.
  ///
  /// @param failures new entries
  /// @param endedFailures the ids of the entries to delete
  /// @param notes notes on the change's replies
  public Remarks(
      List<StoredFailure> failures, List<String> endedFailures, Map<String, RequestNote> notes) {
    this(failures, endedFailures, notes, Optional.empty());
  }

  /// {@return the remarks of a change that has none}
  public static Remarks none() {
    return new Remarks(List.of(), List.of(), Map.of());
  }
}
