package dev.talma.internal.stored;

import dev.talma.ActorType;
import dev.talma.admin.ReservedNames;
import dev.talma.durable.ActorId;
import dev.talma.durable.Index;
import dev.talma.durable.IndexStore;
import dev.talma.durable.Loaded;
import dev.talma.durable.Store;
import dev.talma.durable.StoreException;
import dev.talma.durable.Translator;
import dev.talma.internal.LocalSystem;
import dev.talma.spi.PlainText;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Keeps `find` from leaving out a state for which the function of a new index has failed. Such a
/// state has the key [ReservedNames#FAILED_INDEX_KEY]. A change or an erasure of the actor removes that key,
/// and so does this class when the function has been fixed.
///
/// *Threading*: any thread.
final class IndexGapCheck {
  /// How long an index without gaps is not checked again, in real time. This saves a busy program a
  /// second query for each `find`.
  private static final Duration TRUSTED = Duration.ofSeconds(1);

  private static final int PAGE = 200;

  private final LocalSystem system;
  private final Store store;
  private final SystemStorage storage;

  /// When each index had no gap, by the names of its type and of the index.
  private final Map<List<String>, Long> completeAt = new ConcurrentHashMap<>();

  IndexGapCheck(LocalSystem system, Store store, SystemStorage storage) {
    this.system = system;
    this.store = store;
    this.storage = storage;
  }

  /// Gives the next states without keys their keys.
  ///
  /// @return whether the index has no gap; if not, call this method again
  /// @throws IllegalStateException if the function still fails for a state
  boolean isComplete(ActorType<?> type, Index<?> index) {
    List<String> id = List.of(type.name(), index.name());
    long now = System.nanoTime();
    Long checked = completeAt.get(id);
    if (checked != null && now - checked < TRUSTED.toNanos()) {
      return true;
    }
    IndexStore indexes = store.indexes();
    List<String> names =
        indexes.find(
            type.name(),
            index.name(),
            ReservedNames.FAILED_INDEX_KEY,
            "",
            PAGE,
            system.time().now());
    if (names.isEmpty()) {
      completeAt.put(id, now);
      return true;
    }
    Translator states = storage.translator(type.name());
    Map<IndexStore.Stale, Set<String>> keys = new HashMap<>();
    for (String name : names) {
      var actor = new ActorId(type.name(), name);
      Loaded data = store.read(actor).orElse(null);
      if (data != null && data.state().isPresent()) {
        var stale = new IndexStore.Stale(actor, data.epoch(), data.revision(), data.state().get());
        keys.put(stale, keysOf(stale, index, states));
      }
    }
    boolean _ = keys.isEmpty() || indexes.repair(index.name(), keys);
    return false;
  }

  private static Set<String> keysOf(IndexStore.Stale stale, Index<?> index, Translator states) {
    try {
      return index.keysOf(states.readState(stale.state()));
    } catch (StoreException outage) {
      throw outage;
    } catch (RuntimeException failure) {
      throw new IllegalStateException(
          "The %s has no keys for the state of %s, so the result could lack this actor. Fix the cause, or erase the actor. To leave a state out on purpose, let the function return Set.of()"
              .formatted(index, PlainText.of(stale.actor().toString())),
          failure);
    }
  }
}
