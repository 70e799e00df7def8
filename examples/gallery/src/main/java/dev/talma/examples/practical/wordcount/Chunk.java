package dev.talma.examples.practical.wordcount;

/// A part of a file that a worker can count alone.
///
/// Workers can count the chunks of a file in any order, and the total is the sum of the results. To
/// make this possible, each chunk contains information about the end of the text before it. If a
/// word begins in one chunk and ends in the next chunk, it counts for the first chunk.
///
/// @param id the unique id of the chunk
/// @param bytes the text, which nobody changes
/// @param start describes the end of the text before this chunk
/// @param last whether this is the last chunk of the file
@SuppressWarnings("ArrayRecordComponent") // no code compares chunks, and a copy would be expensive
record Chunk(long id, byte[] bytes, Start start, boolean last) {

  /// Describes the end of the text before a chunk. Nearly all chunks begin after white space.
  ///
  /// @param inWord whether the text ended within a word, by the rules of `wc`
  /// @param run the letters and digits at the end of the text: the beginning of a word for the list
  ///   of words
  /// @param apostrophe whether the text ended with an apostrophe after these letters. The
  ///   apostrophe belongs to the word if the chunk begins with a letter
  record Start(boolean inWord, String run, boolean apostrophe) {
    static final Start AFTER_SPACE = new Start(false, "", false);
  }
}
