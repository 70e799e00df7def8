package dev.talma.internal.stored;

import dev.talma.durable.StoredMap;
import dev.talma.internal.ActorRuntime;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Supplier;

/// The stored map that an actor gets. It checks the thread of each call, and stays valid when the
/// actor loads its data again.
public record ThreadCheckedRows<V>(ActorRuntime<?> cell, Supplier<StoredMap<V>> loaded)
    implements StoredMap<V> {

  private StoredMap<V> stored() {
    cell.requireSelf("Context.rows");
    return loaded.get();
  }

  @Override
  public Optional<V> get(String key) {
    return stored().get(key);
  }

  @Override
  public void put(String key, V value) {
    stored().put(key, value);
  }

  @Override
  public void remove(String key) {
    stored().remove(key);
  }

  @Override
  public void clear() {
    stored().clear();
  }

  @Override
  public SequencedMap<String, V> after(String key, int limit) {
    return stored().after(key, limit);
  }

  @Override
  public SequencedMap<String, V> startingWith(String prefix, String after, int limit) {
    return stored().startingWith(prefix, after, limit);
  }
}
