package dev.talma.durable;

import java.util.Optional;

/// What an actor knows of its [Journal] without reading the entries.
///
/// @param size the number of entries
/// @param label see [Journal#label]
/// @param hasWork see [Journal#markWork]
public record JournalHead(long size, Optional<String> label, boolean hasWork) {

  /// {@return the head of an actor that has never used its journal}
  public static JournalHead empty() {
    return new JournalHead(0, Optional.empty(), false);
  }
}
