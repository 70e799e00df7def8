package dev.talma.internal.durable.actor;

import dev.talma.ActorType;
import dev.talma.durable.ActorId;
import dev.talma.durable.References;
import dev.talma.durable.RowStore;
import dev.talma.durable.Rows;
import dev.talma.durable.StateNotStoredException;
import dev.talma.durable.StoredMap;
import dev.talma.durable.Translator;
import dev.talma.internal.durable.commit.RowChanges;
import dev.talma.internal.durable.io.DurabilityLogging;
import dev.talma.internal.durable.io.RowReader;
import dev.talma.spi.PlainText;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The stored maps of a durable actor, as JSON. Only the changes of the current unit of work are
/// here.
///
/// *Threading*: only the actor.
public final class StoredRows implements UnitOfWorkChangeSource {
  private static final String CHANGE_TRACKING = "talma.rows.change-tracking";

  final ActorId id;
  final DurabilityLogging log;
  final LateMutationCheck late;

  /// Gives the function that gets each value which is put into a map.
  final Function<Rows<?>, Consumer<Object>> checks;

  private final ActorType<?> type;
  private final StateChangeTracker state;
  private final RowReader reader;
  private final Map<String, Translator> translators;
  private final References references;

  /// The maps that the actor has used.
  private final Map<String, StoredMapValues<?>> maps = new HashMap<>();

  private RowChanges present = new RowChanges();
  private boolean hasPut;
  private long message;

  private boolean hasPutForRead;

  private @Nullable Object received;

  /// The changeable parts of `received`; null until they are needed.
  private @Nullable Set<Object> ofSender;

  /// For the maps from which the actor has removed a row.
  private final Map<String, EmptyKeyRanges> emptied = new HashMap<>();

  public StoredRows(
      ActorId id,
      ActorType<?> type,
      StateChangeTracker state,
      RowReader reader,
      Map<String, Translator> translators,
      References references,
      DurabilityLogging log,
      Function<Rows<?>, Consumer<Object>> checks) {
    this.checks = checks;
    this.log = log;
    this.late = new LateMutationCheck(id, log);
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
            name ->
                new StoredMapValues<>(
                    this,
                    rows,
                    hasChangeTracking(rows),
                    Objects.requireNonNull(translators.get(name))));
  }

  @SuppressWarnings("deprecation") // this class implements the switch
  private boolean hasChangeTracking(Rows<?> used) {
    String forAll = System.getProperty(CHANGE_TRACKING, "false");
    if (!forAll.matches("(?i)true|false")) {
      throw new IllegalStateException(
          "The system property %s is \"%s\", but must be true or false"
              .formatted(CHANGE_TRACKING, PlainText.of(forAll)));
    }
    boolean isDeclared = type.rows().get(type.rows().indexOf(used)).hasChangeTracking();
    if (used.hasChangeTracking() && !isDeclared) {
      throw new IllegalStateException(
          "%s uses the %s with change tracking, but its type declares them without it. Give the result of withChangeTracking() to withRows"
              .formatted(PlainText.of(id.toString()), used));
    }
    return isDeclared || Boolean.parseBoolean(forAll);
  }

  /// {@return a number that grows with each message}
  long message() {
    return message;
  }

  void received(@Nullable Object next) {
    if (received != next) {
      received = next;
      ofSender = null;
    }
  }

  /// Whether a value has a part of the present message, which its sender may use again. A view of a
  /// collection counts, too, because its owner is unknown.
  boolean isBorrowed(Translator.Snapshot value) {
    if (ofSender == null) {
      ofSender = Collections.newSetFromMap(new IdentityHashMap<>(4));
      ofSender.addAll(received == null ? List.of() : state.changeablePartsOfMessage(received));
    }
    List<Object> parts = value.changeableParts();
    return parts.stream().anyMatch(ofSender::contains)
        || parts.stream().anyMatch(StoredRows::isView);
  }

  /// The views of the JDK are nested classes.
  private static boolean isView(Object part) {
    String name = part.getClass().getName();
    return name.startsWith("java.util.")
        && (name.contains("$") || name.contains("View"))
        && !name.contains("$Synchronized")
        && !name.contains(".Arrays$");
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
    EmptyKeyRanges empty = emptied.get(map);
    if (empty == null) {
      return read(map, from, end, limit);
    }
    Map<String, String> page =
        empty.page(from, end, limit, (first, stop, count) -> read(map, first, stop, count));
    String gap = from;
    for (String key : page.keySet()) {
      if (gap.equals(from) || present.lastOfMany(map, gap, Optional.of(key)).isPresent()) {
        empty.add(gap, key);
      }
      gap = RowKeyRules.next(key);
    }
    if (page.size() < limit) {
      empty.add(gap, present.lastOfMany(map, gap, end).map(RowKeyRules::next).orElse(gap));
    }
    return page;
  }

  private Map<String, String> read(String map, String from, Optional<String> end, int limit) {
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
    EmptyKeyRanges empty = emptied.get(map);
    if (empty != null) {
      empty.fill(key);
    }
  }

  void remove(String map, String key) {
    present.write(map, key, Optional.empty());
    emptied.computeIfAbsent(map, _ -> new EmptyKeyRanges());
  }

  /// An empty map stays unchanged, so work that has only cleared it can be tried again.
  void clear(String map) {
    if (present.changes(map) || !page(map, "", Optional.empty(), 1).isEmpty()) {
      present.clear(map);
    }
  }

  void clearAll() {
    maps.values().forEach(StoredMapValues::release);
    type.rows().forEach(rows -> present.clear(rows.name()));
  }

  /// Called before any part ends its unit of work, because a changed value may be rejected.
  ///
  /// @param nextState the state that the behaviour has now
  void putChangesInPlace(@Nullable Object nextState) {
    putChanges(nextState);
    if (hasPutForRead) {
      hasPutForRead = false;
      AliasedValueCheck parts = aliasCheck(nextState);
      maps.values().stream()
          .flatMap(StoredMapValues::touched)
          .filter(it -> it.isPutImplied)
          .forEach(parts::requireOneRow);
    }
  }

  /// Lets a read see each earlier change. The rest of the unit of work may show that a change was
  /// meant for another row, so its end checks that.
  void putChangesForRead() {
    hasPutForRead = true;
    putChanges(null);
  }

  private void putChanges(@Nullable Object nextState) {
    boolean hasOlder = false;
    for (StoredMapValues<?> map : maps.values()) {
      hasOlder |= map.findChanges();
    }
    Predicate<TrackedRowValue> isShared = hasOlder ? aliasCheck(nextState)::isShared : _ -> false;
    maps.values().forEach(map -> map.putChanges(isShared));
    if (!present.isEmpty()) {
      state.storeWithRows();
    }
  }

  private AliasedValueCheck aliasCheck(@Nullable Object nextState) {
    try {
      var parts = new AliasedValueCheck(state.changeableParts(nextState), message);
      maps.values().stream().flatMap(StoredMapValues::touched).forEach(parts::add);
      return parts;
    } catch (IllegalArgumentException refused) {
      throw new StateNotStoredException(
          id + " cannot store a change. " + refused.getMessage(), refused);
    }
  }

  void started() {
    maps.values().forEach(StoredMapValues::started);
  }

  /// Called when the actor takes its next message.
  void endMessage() {
    received(null);
    maps.values().forEach(StoredMapValues::endMessage);
    late.check();
    message++;
    emptied.values().forEach(EmptyKeyRanges::endMessage);
  }

  @Override
  public void endUnitOfWork(End end) {
    maps.values().forEach(StoredMapValues::endUnitOfWork);
    if (!present.isEmpty()) {
      if (hasPut && type.stateExpiry().isPresent()) {
        state.storeBeforeOutput(); // the state may have expired, or may be a constant one
      }
      end.unit().rows = present;
      end.unit().weightOfRows = present.weight();
      present = new RowChanges();
      hasPut = false;
    }
  }

  @Override
  public void discardUnitOfWork() {
    present = new RowChanges();
    hasPut = false;
    emptied.clear();
    maps.values().forEach(StoredMapValues::discardUnitOfWork);

    message++;
  }
}
