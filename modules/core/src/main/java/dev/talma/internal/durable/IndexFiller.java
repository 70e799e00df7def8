package dev.talma.internal.durable;

import dev.talma.ActorType;
import dev.talma.durable.Index;
import dev.talma.durable.IndexStore;
import dev.talma.durable.Translator;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Gives their keys to the states of a type that were stored without an index: before the index
/// existed, or by a node that runs older code.
///
/// *Threading*: one background thread at a time, because the keys come from code of the program.
final class IndexFiller {
  /// Another process may share the store, and be no member of this system's cluster.
  private static final Duration BETWEEN_PASSES = Duration.ofHours(1);

  /// How often a step is repeated while its rows change.
  private static final int TRIES = 5;

  private final ActorType<?> type;
  private final DurableSystem system;

  private Instant next = Instant.MIN;
  private int knownChanges;

  IndexFiller(ActorType<?> type, DurableSystem system) {
    this.type = type;
    this.system = system;
  }

  /// Goes through all states, unless that was done a short time ago.
  ///
  /// @param changes grows whenever a node may have left
  /// @throws CompletionException if the store fails
  void run(int changes) {
    if (changes == knownChanges && system.host.time().now().isBefore(next)) {
      return;
    }
    boolean areFilled = true;
    for (Index<?> index : type.indexes()) {
      areFilled &= fill(index);
    }
    knownChanges = changes;
    next = areFilled ? system.host.time().now().plus(BETWEEN_PASSES) : Instant.MIN;
  }

  /// {@return whether the index was complete at some time}
  private boolean fill(Index<?> index) {
    Translator reads = system.writer.translator(type).join();
    boolean isComplete = true;
    int tries = 0;
    for (Optional<String> at = Optional.of(""); at.isPresent(); ) {
      String after = at.get();
      IndexStore.Scan scan = call(store -> store.scan(type.name(), index.name(), after));
      Map<IndexStore.Stale, Set<String>> keys = new HashMap<>();
      scan.stale().forEach(stale -> keys.put(stale, keysOf(stale, index, reads)));
      boolean isRepaired = keys.isEmpty() || call(store -> store.repair(index.name(), keys));
      if (system.host.isClosing()) {
        return false;
      }
      if (isRepaired || ++tries == TRIES) {
        isComplete &= isRepaired;
        tries = 0;
        at = scan.last();
      }
    }
    boolean marks = isComplete;
    return call(
        store -> {
          if (marks) {
            store.markFilled(type.name(), index.name());
          }
          return marks || store.isFilled(type.name(), index.name());
        });
  }

  private Set<String> keysOf(IndexStore.Stale stale, Index<?> index, Translator reads) {
    try {
      return index.keysOf(reads.readState(stale.state()));
    } catch (RuntimeException failure) {
      system.log.notIndexed(stale.actor(), index, failure);
      return Set.of();
    }
  }

  private <T> T call(Function<IndexStore, T> call) {
    return system.writer.insist(null, store -> call.apply(store.indexes())).join();
  }
}
