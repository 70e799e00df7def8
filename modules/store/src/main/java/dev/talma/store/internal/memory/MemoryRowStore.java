package dev.talma.store.internal.memory;

import dev.talma.ActorType;
import dev.talma.codec.JsonTranslator;
import dev.talma.durable.ActorId;
import dev.talma.durable.References;
import dev.talma.durable.RowStore;
import dev.talma.durable.Rows;
import dev.talma.durable.Translator;
import dev.talma.store.internal.sql.Limits;
import dev.talma.store.internal.sql.Schemas;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The stored maps of a [dev.talma.store.MemoryStore].
public final class MemoryRowStore implements RowStore {
  /// Compares classes with those that the store has accepted under a key.
  public interface Comparer {
    JsonTranslator compared(ActorType<?> type, String key, JsonTranslator translator);
  }

  private final MemoryCalls calls;
  private final Map<ActorId, MemoryRows> actors;
  private final Comparer schemas;

  /// The types that the last system to use them has declared without rows.
  private final Set<String> withoutRows = ConcurrentHashMap.newKeySet();

  public MemoryRowStore(MemoryCalls calls, Map<ActorId, MemoryRows> actors, Comparer schemas) {
    this.calls = calls;
    this.actors = actors;
    this.schemas = schemas;
  }

  /// Called when a system begins to use a type.
  public void learn(ActorType<?> type) {
    if (type.rows().isEmpty()) {
      withoutRows.add(type.name());
    } else {
      withoutRows.remove(type.name());
    }
  }

  /// Refuses the load of an actor with rows if its type declares none.
  public void requireDeclared(ActorId actor) {
    if (withoutRows.contains(actor.type()) && maps(actor).filter(it -> !it.isEmpty()).isPresent()) {
      throw Limits.undeclaredRows(actor);
    }
  }

  private Optional<MemoryMaps> maps(ActorId actor) {
    return Optional.ofNullable(actors.get(actor)).map(it -> it.maps);
  }

  @Override
  public Translator translator(ActorType<?> owner, Rows<?> rows, References references) {
    String key = Schemas.keyOfRows(owner, rows.name());
    return schemas.compared(owner, key, JsonTranslator.ofValues(owner, rows.values(), references));
  }

  @Override
  public List<Optional<String>> get(List<Key> keys) {
    return calls.call(
        () -> keys.stream().map(key -> maps(key.actor()).flatMap(it -> it.get(key))).toList());
  }

  @Override
  public List<Row> page(Key first, Optional<String> end, int limit) {
    return calls.call(
        () ->
            maps(first.actor()).stream()
                .flatMap(it -> it.from(first.map(), first.key(), true))
                .takeWhile(row -> end.isEmpty() || ORDER.compare(row.key(), end.get()) < 0)
                .limit(limit)
                .toList());
  }
}
