package dev.talma.durable;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Further parts of a [Change], which a store keeps in the same transaction.
///
/// @param failures new entries; each replaces the stored entry with the same id
/// @param endedFailures the ids of the entries to delete; `failures` contains none of these ids
/// @param notes notes on the change's replies and late replies, by [StoredReply#request()]
/// @param journal the change of the actor's journal; empty if the journal stays as it is
/// @param keys for each of these indexes, all keys of the actor. They replace its stored keys, and
///   are [current][IndexStore] as long as the actor keeps its epoch
/// @param events the change of the actor's events; empty if they stay as they are
/// @param taken the ids of the messages to delete from the [inbox][InboxStore], because the change
///   has them as [sent][Change#sent()] messages
public record Remarks(
    List<StoredFailure> failures,
    List<String> endedFailures,
    Map<String, RequestNote> notes,
    Optional<JournalChange> journal,
    Map<String, Set<String>> keys,
    Optional<EventChange> events,
    List<Long> taken) {

  /// Makes remarks without keys, events and taken messages.
  ///
  /// @param failures new entries
  /// @param endedFailures the ids of the entries to delete
  /// @param notes notes on the change's replies
  /// @param journal the change of the actor's journal
  public Remarks(
      List<StoredFailure> failures,
      List<String> endedFailures,
      Map<String, RequestNote> notes,
      Optional<JournalChange> journal) {
    this(failures, endedFailures, notes, journal, Map.of(), Optional.empty(), List.of());
  }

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
