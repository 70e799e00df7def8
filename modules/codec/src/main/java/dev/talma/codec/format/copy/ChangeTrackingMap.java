package dev.talma.codec.format.copy;

import java.io.Serializable;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A map that [reports][MutationListeners] its changes.
///
/// @param <K> the type of the keys
/// @param <V> the type of the values
final class ChangeTrackingMap<K, V> extends AbstractMap<K, V>
    implements SequencedMap<K, V>, MutationListeners.Part, Serializable {
  private static final long serialVersionUID = 1L;

  private final transient SequencedMap<K, V> inner;
  private final transient Runnable listener;

  ChangeTrackingMap(SequencedMap<K, V> inner, Runnable listener) {
    this.inner = inner;
    this.listener = listener;
  }

  @Override
  public Runnable listener() {
    return listener;
  }

  @Override
  public boolean containsKey(Object key) {
    return inner.containsKey(key);
  }

  @Override
  public @Nullable V get(Object key) {
    return inner.get(key);
  }

  @Override
  public @Nullable V put(K key, V value) {
    listener.run();
    return inner.put(key, value);
  }

  @Override
  public @Nullable V putFirst(K key, V value) {
    listener.run();
    return inner.putFirst(key, value);
  }

  @Override
  public @Nullable V putLast(K key, V value) {
    listener.run();
    return inner.putLast(key, value);
  }

  @Override
  public @Nullable V remove(Object key) {
    listener.run();
    return inner.remove(key);
  }

  @Override
  public SequencedMap<K, V> reversed() {
    return new ChangeTrackingMap<>(inner.reversed(), listener);
  }

  @Override
  public Set<K> keySet() {
    return new ChangeTrackingSet<>(inner.sequencedKeySet(), listener);
  }

  @Override
  public Set<Map.Entry<K, V>> entrySet() {
    return new AbstractSet<>() {
      @Override
      public int size() {
        return inner.size();
      }

      @Override
      public Iterator<Map.Entry<K, V>> iterator() {
        return MutationListeners.iterator(
            inner.entrySet().iterator(), it -> tracking(it), listener);
      }
    };
  }

  @SuppressWarnings("serial") // the entries of a LinkedHashMap cannot be serialized either
  private Map.Entry<K, V> tracking(Map.Entry<K, V> entry) {
    return new SimpleEntry<>(entry) {
      @Override
      public V setValue(V value) {
        listener.run();
        V _ = super.setValue(value);
        return entry.setValue(value);
      }
    };
  }

  private Object writeReplace() {
    return new LinkedHashMap<>(inner);
  }
}
