package dev.talma.durable;

import java.util.List;
import java.util.Map;

/// The parts of a [Change] that only a store of [format][Store#format()] 2 keeps.
///
/// @param failures new entries; each replaces the stored entry with the same id
/// @param endedFailures the ids of the entries to delete; `failures` contains none of these ids
/// @param notes notes on the change's replies and late replies, by [StoredReply#request()]
public record Remarks(
    List<StoredFailure> failures, List<String> endedFailures, Map<String, RequestNote> notes) {

  /// {@return the remarks of a change that has none}
  public static Remarks none() {
    return new Remarks(List.of(), List.of(), Map.of());
  }
}
