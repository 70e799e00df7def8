package dev.talma.internal.durable.actor;

import dev.talma.ActorType;
import dev.talma.durable.ActorId;
import dev.talma.durable.References;
import dev.talma.durable.RowStore;
import dev.talma.durable.Rows;
import dev.talma.durable.StoredMap;
import dev.talma.durable.Translator;
import dev.talma.internal.durable.commit.RowChanges;
import dev.talma.internal.durable.io.RowReader;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// The stored maps of a durable actor, as JSON. Only the changes of the present step are here.
///
/// *Threading*: only the actor.
public final class StoredRows implements StepPart {
  final ActorId id;
  private final ActorType<?> type;
  private final StoredState state;
  private final RowReader reader;
  private final Map<String, Translator> translators;
  private final References references;

  /// The maps that the actor has used.
  private final Map<String, RowValues<?>> maps = new HashMap<>();

  private RowChanges present = new RowChanges();
  private boolean hasPut;

  public StoredRows(
      ActorId id,
      ActorType<?> type,
      StoredState state,
      RowReader reader,
      Map<String, Translator> translators,
      References references) {
    this.id = id;
    this.type = type;
    this.state = state;
    this.reader = reader;
    this.translators = translators;
    this.references = references;
  }

  /// Call this only with rows of the type.
  @SuppressWarnings("unchecked") // the type has only one declaration with this name
  <V> StoredMap<V> map(Rows<V> rows) {
    return (StoredMap<V>)
        maps.computeIfAbsent(
            rows.name(),
            name -> new RowValues<>(this, rows, Objects.requireNonNull(translators.get(name))));
  }

  boolean isUsed() {
    return !maps.isEmpty();
  }

  /// {@return a translator that knows the classes which newer nodes have added to the store}
  Translator newTranslator(Rows<?> rows) {
    return reader.call(store -> store.translator(type, rows, references));
  }

  Optional<String> get(String map, String key) {
    return present.decides(map, key)
        ? present.get(map, key)
        : reader.get(new RowStore.Key(id, map, key));
  }

  /// {@return as [RowStore#page], as JSON in the order of the keys}
  Map<String, String> page(String map, String from, Optional<String> end, int limit) {
    var first = new RowStore.Key(id, map, from);
    return present.slice(first, end, limit).over(count -> reader.page(first, end, count));
  }

  /// Refuses new rows that would never expire, although the type says so.
  void requireState() {
    if (type.stateExpiry().isPresent() && !state.isPresent()) {
      throw new IllegalStateException(
          id
              + " has no state, and the rows of a type with an expiry expire with the state. Call ctx.save before put");
    }
  }

  void put(String map, String key, String json) {
    present.write(map, key, Optional.of(json));
    hasPut = true;
  }

  void remove(String map, String key) {
    present.write(map, key, Optional.empty());
  }

  void clear(String map) {
    present.clear(map);
  }

  void clearAll() {
    type.rows().forEach(rows -> map(rows).clear());
  }

  /// Called before any part ends its step, because a changed value may be refused.
  void putChangesInPlace() {
    maps.values().forEach(RowValues::putChangesInPlace);
  }

  /// Called when the actor takes its next message.
  void releaseValues() {
    maps.values().forEach(RowValues::release);
  }

  @Override
  public void endStep(End end) {
    if (!present.isEmpty()) {
      if (hasPut && type.stateExpiry().isPresent()) {
        state.storeBeforeOutput(); // the state may have expired, or may be a constant one
      }
      end.step().rows = present;
      end.step().weightOfRows = present.weight();
      present = new RowChanges();
      hasPut = false;
    }
  }

  @Override
  public void discardStep() {
    present = new RowChanges();
    hasPut = false;
    releaseValues();
  }
}
