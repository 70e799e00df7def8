package dev.talma.examples.kafka;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The last record that an actor has applied from each partition. As a part of the state, it is
/// stored in the same commit as the effects of the records.
///
/// One number is enough, because each [Feed] begins at a committed offset, and leaves no gap within
/// a key. That also holds for a consumer that has lost its partition without knowing it.
///
/// @param last the offsets, by [Batch#partition()]
public record Offsets(Map<String, Long> last) {
  /// The offsets of a new actor.
  public static final Offsets NONE = new Offsets(Map.of());

  /// Begins the text of a refusal, which the feed also recognizes from another node.
  static final String GAP = "The actor lacks records that it has confirmed";

  /// Copies the map.
  public Offsets {
    last = Map.copyOf(last);
  }

  /// {@return the values of a batch that the actor has not applied yet}
  ///
  /// @param batch the records
  /// @param <T> the type of the values
  /// @throws IllegalStateException if the actor has lost earlier records, as by a restore
  public <T> List<T> unseen(Batch<T> batch) {
    long seen = last.getOrDefault(batch.partition(), -1L);
    if (seen >= 0 && seen < batch.previous()) { // a deleted state has no offset, and no gap
      throw new IllegalStateException(
          "%s: it is at offset %d, and was at %d".formatted(GAP, seen, batch.previous()));
    }
    return batch.items().stream().filter(it -> it.offset() > seen).map(Batch.Item::value).toList();
  }

  /// {@return the offsets after a batch}
  ///
  /// @param batch the records
  public Offsets after(Batch<?> batch) {
    Map<String, Long> next = new HashMap<>(last);
    next.merge(batch.partition(), batch.items().getLast().offset(), Math::max);
    return new Offsets(next);
  }
}
