package dev.talma.store.internal.memory;

import dev.talma.Selection;
import dev.talma.admin.InputIndexes;
import dev.talma.durable.ActorId;
import dev.talma.durable.IndexStore;
import dev.talma.durable.StoreAdmin;
import dev.talma.durable.StoreAdmin.Row;
import dev.talma.store.internal.sql.tables.JournalRows;
import java.time.Instant;
import java.time.Period;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds workflows in memory. This store has no clock, so the last change of a workflow is its end, or
/// else the end of its last journal entry.
record MemoryWorkflowQueries(MemoryIndexes indexes) implements InputIndexes {
  @Override
  public IndexStore forFilling() {
    return new MemoryWorkflowInputIndex(indexes);
  }

  @Override
  public Set<String> filled(String type) {
    return indexes
        .calls()
        .call(() ->
            indexes.filled().stream()
                .filter(it -> it.getFirst().equals(type))
                .map(List::getLast)
                .collect(Collectors.toCollection(TreeSet::new)));
  }

  private Stream<Match> matches(Selection selection, String after) {
    List<Match> all =
        indexes
            .calls()
            .call(() ->
                indexes
                    .following(selection.type(), after)
                    .filter(it ->
                        it.getKey().name().startsWith(selection.prefix())
                            && isSelected(it.getValue(), selection))
                    .map(it -> match(it.getKey(), it.getValue()))
                    .toList());
    return all.stream().filter(it -> selection.changed().contains(changed(it.row())));
  }

  private static boolean isSelected(MemoryActorData rows, Selection selection) {
    return !rows.journal.isEmpty()
        && rows.label
            .filter(it -> selection.labels().isEmpty() || selection.labels().contains(it))
            .isPresent()
        && pairs(rows).containsAll(selection.pairs());
  }

  private static Match match(ActorId workflow, MemoryActorData rows) {
    Instant changed = rows.ended.orElseGet(() -> JournalRows.endOf(rows.journal.getLast()));
    return new Match(
        new Row(
            workflow, rows.label, MemoryAdmin.row(workflow, rows).state(), Optional.of(changed)),
        JournalRows.beginOf(rows.journal.getFirst()));
  }

  private static Instant changed(Row row) {
    return row.changed().orElseThrow();
  }

  @Override
  public List<Match> newest(Selection selection, Period started, String below, int limit) {
    return matches(selection, "")
        .filter(it -> !it.started().isBefore(started.since()))
        .filter(it ->
            it.started().isBefore(started.before())
                || (it.started().equals(started.before())
                    && it.row().actor().name().compareTo(below) < 0))
        .sorted(
            Comparator.comparing(Match::started).thenComparing(it -> it.row().actor()).reversed())
        .limit(limit)
        .toList();
  }

  @Override
  public List<Row> byName(Selection selection, String after, int limit) {
    return matches(selection, after)
        .map(Match::row)
        .sorted(Comparator.comparing(Row::actor))
        .limit(limit)
        .toList();
  }

  @Override
  public List<Row> lastChanged(List<StoreAdmin.Search> searches, int limit) {
    return indexes
        .calls()
        .call(() -> searches.stream().flatMap(it -> page(it, limit).stream()).toList());
  }

  private List<Row> page(StoreAdmin.Search search, int limit) {
    var selection =
        new Selection(
            search.type(), List.of(), Set.of(search.label()), search.prefix(), Period.always());
    return matches(selection, "")
        .map(Match::row)
        .filter(it ->
            changed(it).isBefore(search.until())
                || (changed(it).equals(search.until())
                    && it.actor().name().compareTo(search.after()) > 0))
        .sorted(
            Comparator.comparing(MemoryWorkflowQueries::changed)
                .reversed()
                .thenComparing(Row::actor))
        .limit(limit)
        .toList();
  }

  @Override
  public Map<ActorId, Contents> contents(List<ActorId> workflows) {
    return indexes
        .calls()
        .call(() -> {
          Map<ActorId, Contents> found = new HashMap<>();
          for (ActorId each : workflows) {
            MemoryActorData rows = indexes.entries().get(each);
            if (rows != null && rows.state != null && !rows.journal.isEmpty()) {
              found.put(each, new Contents(rows.state, rows.journal.getFirst()));
            }
          }
          return found;
        });
  }

  @Override
  public Map<ActorId, Head> heads(List<ActorId> workflows) {
    return indexes
        .calls()
        .call(() -> {
          Map<ActorId, Head> found = new HashMap<>();
          for (ActorId each : workflows) {
            MemoryActorData rows = indexes.entries().get(each);
            if (rows != null && rows.state != null && !rows.journal.isEmpty()) {
              found.put(each, new Head(rows.state, rows.journal.getLast().tag()));
            }
          }
          return found;
        });
  }

  @Override
  public List<String> pairsOf(ActorId workflow) {
    return indexes
        .calls()
        .call(() -> pairs(indexes.entries().getOrDefault(workflow, new MemoryActorData())));
  }

  private static List<String> pairs(MemoryActorData rows) {
    return MemoryWorkflowInputIndex.of(rows).entrySet().stream()
        .flatMap(index -> index.getValue().stream().map(key -> index.getKey() + SEPARATOR + key))
        .sorted()
        .toList();
  }
}
