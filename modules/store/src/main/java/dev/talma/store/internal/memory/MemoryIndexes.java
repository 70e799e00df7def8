package dev.talma.store.internal.memory;

import dev.talma.durable.ActorId;
import dev.talma.durable.IndexStore;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The lists and indexes of a [MemoryStore].
///
/// @param entries the rows of the store
/// @param filled the filled indexes, each after the name of its type
public record MemoryIndexes(
    MemoryCallRunner calls, Map<ActorId, MemoryActorData> entries, Set<List<String>> filled)
    implements IndexStore {
  /// The keys of an actor in one index.
  ///
  /// @param revision empty if the keys are current for the whole epoch
  record Keys(Set<String> all, long epoch, OptionalLong revision) {
    boolean areCurrentFor(MemoryActorData rows) {
      return epoch == rows.epoch && revision.orElse(rows.revision) == rows.revision;
    }
  }

  @Override
  public List<String> names(String type, String after, int limit, Instant now) {
    return list(type, after, limit, now, _ -> true);
  }

  @Override
  public List<String> find(
      String type, String index, String key, String after, int limit, Instant now) {
    return list(
        type,
        after,
        limit,
        now,
        rows -> rows.keys(index).filter(keys -> keys.all.contains(key)).isPresent());
  }

  private List<String> list(
      String type, String after, int limit, Instant now, Predicate<MemoryActorData> isWanted) {
    return calls.call(() ->
        following(type, after)
            .filter(each -> each.getValue().hasState(now) && isWanted.test(each.getValue()))
            .map(each -> each.getKey().name())
            .sorted()
            .limit(limit)
            .toList());
  }

  Stream<Map.Entry<ActorId, MemoryActorData>> following(String type, String after) {
    return entries.entrySet().stream()
        .filter(
            each -> each.getKey().type().equals(type) && each.getKey().name().compareTo(after) > 0);
  }

  @Override
  public Scan scan(String type, String index, String after) {
    return calls.call(() ->
        new Scan(
            following(type, after)
                .flatMap(each -> stale(each.getKey(), each.getValue(), index).stream())
                .toList(),
            Optional.empty()));
  }

  private static Optional<Stale> stale(ActorId actor, MemoryActorData rows, String index) {
    return Optional.ofNullable(rows.state)
        .filter(_ -> rows.keys(index).filter(keys -> keys.areCurrentFor(rows)).isEmpty())
        .map(state -> new Stale(actor, rows.epoch, rows.revision, state));
  }

  @Override
  public List<Indexed> indexed(String type, String after) {
    return calls.call(() ->
        following(type, after)
            .sorted(Comparator.comparing(each -> each.getKey().name()))
            .flatMap(each -> indexed(each.getKey(), each.getValue()).stream())
            .toList());
  }

  private static Optional<Indexed> indexed(ActorId actor, MemoryActorData rows) {
    Map<String, Set<String>> keys = new HashMap<>();
    rows.keys.forEach((index, its) -> keys.put(index, its.all));
    return Optional.ofNullable(rows.state)
        .map(state -> new Indexed(new Stale(actor, rows.epoch, rows.revision, state), keys));
  }

  @Override
  public boolean repair(String index, Map<Stale, Set<String>> keys) {
    return calls.call(() -> {
      for (var each : keys.entrySet()) {
        Stale stale = each.getKey();
        var repaired = new Keys(each.getValue(), stale.epoch(), OptionalLong.of(stale.revision()));
        MemoryActorData rows = entries.get(stale.actor());
        if (rows != null
            && rows.state != null
            && (rows.state.equals(stale.state()) || rows.keys(index).isEmpty())) {
          rows.keys.put(index, repaired);
        }
      }
      return true;
    });
  }

  @Override
  public boolean isFilled(String type, String index) {
    return calls.call(() -> filled.contains(List.of(type, index)));
  }

  @Override
  public void markFilled(String type, String index) {
    boolean _ = calls.call(() -> filled.add(List.of(type, index)));
  }
}
