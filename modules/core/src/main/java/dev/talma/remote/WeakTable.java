package dev.talma.remote;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A map with weak values: an entry disappears when the program does not use its value any more. It
/// gives each name one reference.
///
/// @param <K> the type of the keys
/// @param <V> the type of the values
public final class WeakTable<K, V> {
  private final ConcurrentMap<K, Entry<K, V>> entries = new ConcurrentHashMap<>();
  private final ReferenceQueue<V> unused = new ReferenceQueue<>();

  /// Creates an empty table.
  public WeakTable() {}

  private static final class Entry<K, V> extends WeakReference<V> {
    final K key;

    Entry(K key, V value, ReferenceQueue<V> queue) {
      super(value, queue);
      this.key = key;
    }
  }

  /// {@return the value of a key; creates it if there is none}
  ///
  /// @param key the key
  /// @param make creates the value
  public V get(K key, Function<? super K, ? extends V> make) {
    for (V present = find(key); ; present = find(key)) {
      if (present != null) {
        return present;
      }
      sweep();
      V made = make.apply(key);
      Entry<K, V> entry = new Entry<>(key, made, unused);
      if (entries.merge(key, entry, (old, next) -> old.get() == null ? next : old) == entry) {
        return made;
      }
    }
  }

  /// {@return the value of a key; null if there is none}
  ///
  /// @param key the key
  public @Nullable V find(K key) {
    Entry<K, V> there = entries.get(key);
    return there == null ? null : there.get();
  }

  /// {@return all values}
  public List<V> values() {
    return entries.values().stream().flatMap(each -> Stream.ofNullable(each.get())).toList();
  }

  private void sweep() {
    for (Reference<?> gone = unused.poll(); gone != null; gone = unused.poll()) {
      if (gone instanceof Entry<?, ?> entry) {
        boolean _ = entries.remove(entry.key, entry);
      }
    }
  }
}
