package dev.talma.examples.practical.wordcount;

import dev.talma.examples.practical.wordcount.Tally.Occurrence;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;

/// How often each word occurred.
///
/// Keeps only a limited number of words, because gigabytes of data may have any number of different
/// words. When there are too many words, the vocabulary drops the rarest half of the words, and
/// notes how often a dropped word can have occurred at most. (G. Manku and R. Motwani, "Approximate
/// Frequency Counts over Data Streams", VLDB 2002, describe the idea.) The list of the most
/// frequent words is still exact in most cases; see [Top#exact()].
final class Vocabulary {
  private static final int MOST = 500_000;

  /// The vocabulary may contain one word for each 1,000 bytes of the JVM's heap. A word takes much
  /// less than 1,000 bytes, so the vocabulary takes only a small part of the heap.
  private static final int BYTES_PER_WORD = 1_000;

  private final int limit;
  private final Map<String, Entry> entries = new HashMap<>();

  /// The greatest number of times that a word can have occurred if the vocabulary does not contain
  /// the word.
  private long dropped;

  Vocabulary() {
    this((int) Math.min(MOST, Runtime.getRuntime().maxMemory() / BYTES_PER_WORD));
  }

  Vocabulary(int limit) {
    this.limit = limit;
  }

  /// The most frequent words.
  ///
  /// @param words the words, beginning with the most frequent word; words with equal counts are in
  ///   alphabetical order
  /// @param exact whether the words and the counts are exact. If `exact` is false, counts may be
  ///   too low, and words with similar counts may be missing
  record Top(List<Occurrence> words, boolean exact) {}

  void add(Occurrence occurrence) {
    entries.computeIfAbsent(occurrence.word(), word -> new Entry(word, dropped)).count +=
        occurrence.count();
    if (entries.size() > limit) {
      dropRarest();
    }
  }

  Top top(int size) {
    var least = new PriorityQueue<Entry>(Entry.ORDER.reversed());
    for (Entry entry : entries.values()) {
      least.add(entry);
      if (least.size() > size) {
        least.poll();
      }
    }
    List<Entry> top = least.stream().sorted(Entry.ORDER).toList();
    return new Top(
        top.stream().map(entry -> new Occurrence(entry.word, entry.count)).toList(), isExact(top));
  }

  private boolean isExact(List<Entry> top) {
    if (dropped == 0) {
      return true;
    }
    if (top.isEmpty() || top.stream().anyMatch(entry -> entry.missed > 0)) {
      return false;
    }
    long least = top.getLast().count;
    return dropped < least
        && entries.values().stream().allMatch(entry -> entry.missed == 0 || entry.atMost() < least);
  }

  private void dropRarest() {
    long[] counts = entries.values().stream().mapToLong(Entry::atMost).sorted().toArray();
    long median = counts[counts.length / 2];
    entries.values().removeIf(entry -> entry.atMost() <= median);
    dropped = median;
  }

  private static final class Entry {
    static final Comparator<Entry> ORDER =
        Comparator.<Entry>comparingLong(entry -> entry.count)
            .reversed()
            .thenComparing(entry -> entry.word);

    final String word;

    /// The greatest number of times that the word can have occurred before it was added to the
    /// vocabulary.
    final long missed;

    long count;

    Entry(String word, long missed) {
      this.word = word;
      this.missed = missed;
    }

    long atMost() {
      return count + missed;
    }
  }
}
