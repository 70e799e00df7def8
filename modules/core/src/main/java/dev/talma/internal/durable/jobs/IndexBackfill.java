package dev.talma.internal.durable.jobs;

import dev.talma.ActorType;
import dev.talma.admin.InputIndexes;
import dev.talma.admin.ReservedNames;
import dev.talma.durable.Index;
import dev.talma.durable.IndexStore;
import dev.talma.durable.Store;
import dev.talma.durable.StoreException;
import dev.talma.durable.Translator;
import dev.talma.internal.durable.io.DurabilityLogging;
import dev.talma.internal.durable.io.StoreWriter;
import dev.talma.internal.durable.io.SystemHost;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Gives their keys to the states of a type that were stored without an index: before the index
/// existed, or by a node that runs older code. An edit by hand leaves no trace in a row, so this
/// class also compares all states with their stored keys, a few pages at a time.
///
/// For a workflow type, the inputs take the place of the states.
///
/// *Threading*: one background thread at a time, because the keys come from code of the program.
final class IndexBackfill {
  /// Another process may share the store, and be no member of this system's cluster.
  private static final Duration BETWEEN_PASSES = Duration.ofHours(1);

  /// How long nodes without a new index may run beside the nodes that have it.
  private static final Duration DEPLOY = Duration.ofDays(1);

  /// How many pages one round of the comparison reads, while all keys are right.
  private static final int PAGES = 5;

  /// How often a scan is repeated while its rows change.
  private static final int TRIES = 5;

  /// The pause after a comparison, as a multiple of the real time that it has taken.
  private static final int REST = 50;

  private final ActorType<?> type;
  private final List<Index<?>> indexes;
  private final boolean isOverInputs;
  private final StoreWriter writer;
  private final SystemHost host;
  private final DurabilityLogging log;

  private Instant next = Instant.MIN;
  private Instant scansUntil = Instant.MIN;
  private int knownChanges;

  /// The name after which the comparison goes on.
  private String compared = "";

  private long nextComparison = System.nanoTime();

  IndexBackfill(ActorType<?> type, StoreWriter writer, SystemHost host, DurabilityLogging log) {
    this.type = type;
    this.isOverInputs = type.indexes().isEmpty();
    this.indexes = isOverInputs ? writer.capabilities.inputIndexes(type) : type.indexes();
    this.writer = writer;
    this.host = host;
    this.log = log;
  }

  /// Scans all states if an index needs that, and goes on with the comparison.
  ///
  /// @param changes grows whenever a node may have left
  /// @throws CompletionException if the store fails
  void run(int changes) {
    Instant now = host.time().now();
    boolean isDue = changes != knownChanges || !now.isBefore(next);
    if (isDue) {
      if (indexes.stream().anyMatch(it -> call(store -> store.needsScan(type.name(), it.name())))) {
        scansUntil = now.plus(DEPLOY);
      }
      boolean areFilled = !now.isBefore(scansUntil) || fillAll();
      knownChanges = changes;
      next = areFilled ? host.time().now().plus(BETWEEN_PASSES) : Instant.MIN;
    }
    long begin = System.nanoTime();
    if (begin - nextComparison >= 0 || (isDue && next.isAfter(Instant.MIN))) {
      compare();
      long end = System.nanoTime();
      nextComparison = end + REST * (end - begin);
    }
  }

  /// Compares the states of the next pages with their stored keys, and repairs wrong keys. After
  /// the first wrong key, checks all remaining states without a pause, because further keys are
  /// then probably wrong, too.
  private void compare() {
    Function<String, Object> reads = reader();
    boolean hasWrong = false;
    for (int pages = 0; (pages < PAGES || hasWrong) && !host.isClosing(); pages++) {
      String after = compared;
      List<IndexStore.Indexed> page = call(store -> store.indexed(type.name(), after));
      if (page.isEmpty()) {
        compared = "";
        return;
      }
      Map<String, Map<IndexStore.Stale, Set<String>>> wrong = new HashMap<>();
      page.forEach(each -> addWrongKeys(each, reads, wrong));
      wrong.forEach((index, keys) -> call(store -> store.repair(index, keys)));
      hasWrong |= !wrong.isEmpty();
      compared = page.getLast().state().actor().name();
    }
  }

  /// @param wrong gets the right keys, by the names of their indexes
  private void addWrongKeys(
      IndexStore.Indexed stored,
      Function<String, Object> reads,
      Map<String, Map<IndexStore.Stale, Set<String>>> wrong) {
    try {
      Object state = reads.apply(stored.state().state());
      for (Index<?> index : indexes) {
        Set<String> keys = currentKeys(index, state);
        if (!keys.equals(stored.keys().getOrDefault(index.name(), Set.of()))) {
          wrong.computeIfAbsent(index.name(), _ -> new HashMap<>()).put(stored.state(), keys);
        }
      }
    } catch (RuntimeException _) {
      // The keys stay, because a node with newer classes may have written the state. If the state
      // is damaged, its actor reports that.
    }
  }

  /// A workflow has no keys in an index that throws, and its other indexes still have to be right.
  private Set<String> currentKeys(Index<?> index, Object value) {
    try {
      return index.keysOf(value);
    } catch (RuntimeException failure) {
      if (isOverInputs) {
        return Set.of();
      }
      throw failure;
    }
  }

  private boolean fillAll() {
    boolean areFilled = true;
    for (Index<?> index : indexes) {
      areFilled &= fill(index);
    }
    return areFilled;
  }

  /// {@return whether the index was complete at some time}
  private boolean fill(Index<?> index) {
    Function<String, Object> reads = reader();
    boolean isComplete = true;
    int tries = 0;
    for (Optional<String> at = Optional.of(""); at.isPresent(); ) {
      String after = at.get();
      IndexStore.Scan scan = call(store -> store.scan(type.name(), index.name(), after));
      Map<IndexStore.Stale, Set<String>> keys = new HashMap<>();
      scan.stale().forEach(stale -> keys.put(stale, keysOf(stale, index, reads)));
      boolean isRepaired = keys.isEmpty() || call(store -> store.repair(index.name(), keys));
      if (host.isClosing()) {
        return false;
      }
      if (isRepaired || ++tries == TRIES) {
        isComplete &= isRepaired;
        tries = 0;
        at = scan.last();
      }
    }
    boolean marks = isComplete;
    return call(store -> {
      if (marks) {
        store.markFilled(type.name(), index.name());
      }
      return marks || store.isFilled(type.name(), index.name());
    });
  }

  private Set<String> keysOf(
      IndexStore.Stale stale, Index<?> index, Function<String, Object> reads) {
    try {
      return index.keysOf(reads.apply(stale.state()));
    } catch (StoreException outage) {
      throw outage; // the codec of an input needs the store, and the next pass tries again
    } catch (RuntimeException failure) {
      if (!isOverInputs) {
        return Set.of(ReservedNames.FAILED_INDEX_KEY);
      }
      log.notIndexed(stale.actor(), index, failure);
      return Set.of();
    }
  }

  private Function<String, Object> reader() {
    Translator states = writer.translator(type).join();
    return isOverInputs ? text -> host.input(type, InputIndexes.inputIn(text)) : states::readState;
  }

  private IndexStore keysIn(Store store) {
    return isOverInputs
        ? store.admin().flatMap(InputIndexes::of).orElseThrow().forFilling()
        : store.indexes();
  }

  private <T> T call(Function<IndexStore, T> call) {
    return writer.insist(null, store -> call.apply(keysIn(store))).join();
  }
}
