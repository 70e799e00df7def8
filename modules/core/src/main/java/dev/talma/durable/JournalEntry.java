package dev.talma.durable;

/// One row of a [Journal].
///
/// @param number the place in the journal of its actor; the first entry has the number 1
/// @param tag says what the entry is
/// @param json the content
public record JournalEntry(long number, String tag, String json) {}
