package dev.talma.observer;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Keeps the heaviest few of very many items, so that a look needs no memory for the others.
final class Ranking<T> {
  private record Entry<T>(double weight, T item) {}

  private final int capacity;
  private final PriorityQueue<Entry<T>> kept =
      new PriorityQueue<>(Comparator.comparingDouble(Entry::weight));
  private boolean isPartial;

  Ranking(int capacity) {
    this.capacity = capacity;
  }

  /// Whether an item of this weight would be kept.
  boolean admits(double weight) {
    return kept.size() < capacity || weight > kept.element().weight;
  }

  /// @param item called only if the item is kept
  void offer(double weight, Supplier<T> item) {
    isPartial |= kept.size() == capacity;
    if (admits(weight)) {
      kept.add(new Entry<>(weight, item.get()));
      if (kept.size() > capacity) {
        kept.remove();
      }
    }
  }

  /// Whether an item was dropped.
  boolean isPartial() {
    return isPartial;
  }

  Stream<T> unsorted() {
    return kept.stream().map(Entry::item);
  }

  List<T> heaviestFirst() {
    return kept.stream()
        .sorted(Comparator.<Entry<T>>comparingDouble(Entry::weight).reversed())
        .map(Entry::item)
        .toList();
  }
}
