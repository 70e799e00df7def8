package dev.talma.examples.kafka;

import java.util.List;

/// The records of one key from one poll, in their order.
///
/// @param partition the id of the topic and the number of the partition. A recreated topic has a new
///   id, and counts its offsets from 0 again
/// @param items at least one record
/// @param previous the offset of an earlier record of the key that its actor has confirmed; -1 if the
///   feed remembers none
/// @param <T> the type of the values
public record Batch<T>(String partition, List<Item<T>> items, long previous) {

  /// One record.
  ///
  /// @param offset its offset in the partition
  /// @param value its value
  /// @param <T> the type of the value
  public record Item<T>(long offset, T value) {}

  /// Copies the list.
  public Batch {
    items = List.copyOf(items);
  }

  /// Makes a batch without a known earlier record.
  ///
  /// @param partition the id of the topic and the number of the partition
  /// @param items at least one record
  public Batch(String partition, List<Item<T>> items) {
    this(partition, items, -1);
  }
}
