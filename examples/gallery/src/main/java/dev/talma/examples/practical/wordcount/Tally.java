package dev.talma.examples.practical.wordcount;

import java.util.List;

/// The counts of a chunk.
///
/// @param lines the number of line ends
/// @param words the number of words that begin in the chunk
/// @param bytes the length of the chunk
/// @param occurrences how often each word of the chunk occurs, for the list of words
record Tally(long lines, long words, long bytes, List<Occurrence> occurrences) {

  /// How often a word occurs.
  record Occurrence(String word, long count) {}
}
