package dev.talma.store.internal.memory;

import dev.talma.ActorType;
import dev.talma.codec.JsonTranslator;
import dev.talma.durable.ActorId;
import dev.talma.durable.References;
import dev.talma.durable.RowStore;
import dev.talma.durable.Rows;
import dev.talma.durable.Translator;
import dev.talma.store.internal.sql.tables.SizeLimits;
import dev.talma.store.internal.sql.tables.TypeSchemaRows;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The stored maps of a [dev.talma.store.MemoryStore].
public final class MemoryStoredMaps implements RowStore {
  /// Compares classes with those that the store has accepted under a key.
  public interface Comparer {
    JsonTranslator compared(ActorType<?> type, String key, JsonTranslator translator);
  }

  private final MemoryCallRunner calls;
  private final Map<ActorId, MemoryActorData> actors;
  private final Comparer schemas;

  /// The names of the maps of each type, as the last system to use the type has declared them.
  private final Map<String, Set<String>> declared = new ConcurrentHashMap<>();

  public MemoryStoredMaps(
      MemoryCallRunner calls, Map<ActorId, MemoryActorData> actors, Comparer schemas) {
    this.calls = calls;
    this.actors = actors;
    this.schemas = schemas;
  }

  /// Called when a system begins to use a type.
  public void learn(ActorType<?> type) {
    declared.put(type.name(), TypeSchemaRows.namesOfMaps(type));
  }

  /// Refuses the load of an actor with rows in a map that its type does not declare.
  public void requireDeclared(ActorId actor) {
    Set<String> known = declared.get(actor.type());
    for (String map : maps(actor).map(MemoryActorMaps::names).orElse(Set.of())) {
      if (known != null && !known.contains(map)) {
        throw known.isEmpty()
            ? SizeLimits.undeclaredRows(actor)
            : SizeLimits.undeclaredRows(actor, map);
      }
    }
  }

  private Optional<MemoryActorMaps> maps(ActorId actor) {
    return Optional.ofNullable(actors.get(actor)).map(it -> it.maps);
  }

  @Override
  public Translator translator(ActorType<?> owner, Rows<?> rows, References references) {
    String key = TypeSchemaRows.keyOfRows(owner, rows.name());
    return schemas.compared(owner, key, JsonTranslator.ofValues(owner, rows.values(), references));
  }

  @Override
  public List<Optional<String>> get(List<Key> keys) {
    return calls.call(
        () -> keys.stream().map(key -> maps(key.actor()).flatMap(it -> it.get(key))).toList());
  }

  @Override
  public List<Row> page(Key first, Optional<String> end, int limit) {
    return calls.call(() ->
        maps(first.actor()).stream()
            .flatMap(it -> it.from(first.map(), first.key(), true))
            .takeWhile(row -> end.isEmpty() || ORDER.compare(row.key(), end.get()) < 0)
            .limit(limit)
            .toList());
  }
}
