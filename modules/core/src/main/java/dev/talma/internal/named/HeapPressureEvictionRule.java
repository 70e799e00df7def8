package dev.talma.internal.named;

import java.time.Duration;
import java.util.Optional;

/// Decides how long a durable actor must have been unused before it leaves a nearly full heap.
///
/// @param heap the greatest size of the heap, in bytes
/// @param used what the collections have left
/// @param actors how many actors could leave
/// @param size about how many bytes these actors take with their states
/// @param areGrowing whether the actors have become more while the heap has filled
public record HeapPressureEvictionRule(
    long heap, long used, int actors, long size, boolean areGrowing) {
  private static final long LONGEST_MILLIS = 60_000;
  private static final long SHORTEST_MILLIS = 100;

  /// Talma cannot see fields and local variables. In an emergency, it assumes so many bytes of them.
  private static final long UNSEEN = 1 << 20;

  private static final long UNSEEN_MILLIS = 500;

  /// {@return the time; empty if it would not help that actors leave}
  public Optional<Duration> unusedFor() {
    long millis = Long.MAX_VALUE;
    if (size >= heap / 50) {
      double rest = Math.max(0, 1 - size / (double) Math.max(1, heap - used));
      millis = Math.max(SHORTEST_MILLIS, Math.round(LONGEST_MILLIS * rest * rest));
    }
    if (used >= heap / 100 * (areGrowing ? 88 : 96) && actors * UNSEEN >= heap / 4) {
      millis = Math.min(millis, UNSEEN_MILLIS);
    }
    return millis == Long.MAX_VALUE ? Optional.empty() : Optional.of(Duration.ofMillis(millis));
  }
}
