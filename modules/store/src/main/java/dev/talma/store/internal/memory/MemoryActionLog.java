package dev.talma.store.internal.memory;

import dev.talma.durable.ActionLog;
import dev.talma.durable.ActorId;
import dev.talma.store.internal.sql.tables.StaleOperatorActionCheck;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// The [ActionLog] of a store in memory, whose lock guards all data.
public final class MemoryActionLog implements ActionLog {
  private record Kept(Entry entry, ActorId owner) {
    boolean names(ActorId actor) {
      return entry.actor().equals(actor) || owner.equals(actor);
    }

    Kept without(ActorId actor) {
      UnaryOperator<ActorId> hidden = it -> it.equals(actor) ? ActionLog.erased(actor) : it;
      return new Kept(
          new Entry(
              entry.id(),
              hidden.apply(entry.actor()),
              entry.instance(),
              entry.time(),
              entry.operator(),
              entry.verb(),
              "",
              "",
              "",
              "",
              entry.outcome(),
              ""),
          hidden.apply(owner));
    }

    Kept settled(Optional<String> refusal) {
      return new Kept(
          new Entry(
              entry.id(),
              entry.actor(),
              entry.instance(),
              entry.time(),
              entry.operator(),
              entry.verb(),
              entry.what(),
              entry.reason(),
              entry.before(),
              entry.trace(),
              refusal.isEmpty() ? Outcome.DONE : Outcome.REFUSED,
              refusal.orElse("")),
          owner);
    }
  }

  private final MemoryCallRunner calls;
  private final SequencedMap<String, Kept> all = new LinkedHashMap<>();

  public MemoryActionLog(MemoryCallRunner calls) {
    this.calls = calls;
  }

  @Override
  public void add(Entry entry, ActorId owner) {
    var _ = calls.call(() -> all.computeIfAbsent(entry.id(), _ -> new Kept(entry, owner)));
  }

  @Override
  public void settle(Entry entry, Optional<String> refusal) {
    var _ =
        calls.call(() ->
            Optional.ofNullable(
                all.computeIfPresent(
                    entry.id(),
                    (_, it) -> it.entry.actor().equals(entry.actor()) ? it.settled(refusal) : it)));
  }

  @Override
  public List<Entry> last(Optional<ActorId> actor, int limit) {
    Set<ActorId> names = actor.map(it -> Set.of(it, ActionLog.erased(it))).orElse(Set.of());
    return calls.call(() ->
        all.reversed().values().stream()
            .map(Kept::entry)
            .filter(it -> names.isEmpty() || names.contains(it.actor()))
            .limit(limit)
            .toList());
  }

  boolean hasTexts(ActorId actor) {
    return all.values().stream().anyMatch(it -> it.names(actor));
  }

  void erase(ActorId actor) {
    all.replaceAll((_, it) -> it.names(actor) ? it.without(actor) : it);
  }

  /// Deletes the old entries, apart from those of stored workflows.
  public void clean(
      Map<ActorId, MemoryActorData> actors, StaleOperatorActionCheck owners, Instant now) {
    Predicate<Entry> hasWorkflow =
        it ->
            !it.instance().isEmpty()
                && Optional.ofNullable(actors.get(it.actor()))
                    .map(rows -> rows.state)
                    .filter(state ->
                        owners.isOwner(it.actor().type(), state, it.instance()).orElse(true))
                    .isPresent();
    all.values()
        .removeIf(
            it -> !it.entry.time().plus(RETENTION).isAfter(now) && !hasWorkflow.test(it.entry));
  }
}
