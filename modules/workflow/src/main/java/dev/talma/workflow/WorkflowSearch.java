package dev.talma.workflow;

import dev.talma.ActorSystem;
import dev.talma.admin.InputIndexes;
import dev.talma.admin.InputIndexes.Contents;
import dev.talma.admin.InputIndexes.Period;
import dev.talma.durable.ActorId;
import dev.talma.durable.Index;
import dev.talma.durable.JournalEntry;
import dev.talma.durable.Loaded;
import dev.talma.durable.Storage;
import dev.talma.durable.Store;
import dev.talma.durable.StoreAdmin;
import dev.talma.durable.StoreAdmin.Row;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.inspect.KeyFilter;
import dev.talma.workflow.inspect.NewestFirst;
import dev.talma.workflow.inspect.NewestFirst.Place;
import dev.talma.workflow.inspect.WorkflowFilter;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.model.PhaseLabels;
import dev.talma.workflow.internal.model.Progress;
import dev.talma.workflow.internal.type.WorkflowDefinition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// One call of [WorkflowType#find]. It lists the matches as the observer does, and then reads their
/// states and inputs.
final class WorkflowSearch<I, R> {
  /// Bounds the time of one call to the store.
  private static final int MAX_CHUNK = 1_000;

  private final WorkflowDefinition<I, R> type;
  private final ActorSystem system;
  private final WorkflowQuery.Conditions query;
  private final Storage storage;
  private final StoreAdmin store;
  private final boolean hasKeys;

  private record Listed(Row row, Place place) {}

  /// @param next empty at the end of the list
  private record Chunk(List<Listed> workflows, Optional<Place> next) {}

  WorkflowSearch(WorkflowDefinition<I, R> type, ActorSystem system, WorkflowQuery query) {
    this.type = type;
    this.system = system;
    this.query = query.conditions;
    this.hasKeys = !this.query.keys.isEmpty();
    this.storage = Storage.of(system);
    this.store =
        system
            .settings()
            .store()
            .flatMap(Store::admin)
            .orElseThrow(() -> unsupported("Store.admin()"));
  }

  private static IllegalStateException unsupported(String method) {
    return new IllegalStateException(
        "This store cannot find workflows, because it does not implement %s. WorkflowType.list still returns their names"
            .formatted(method));
  }

  WorkflowPage<I, R> page() {
    var cursors = new PageCursors(type.name(), hasKeys ? "started" : "changed");
    Optional<Place> next = cursors.read(query.cursor);
    prepare();
    List<WorkflowPage.Entry<I, R>> entries = new ArrayList<>();
    Optional<Place> last = Optional.empty();
    do {
      int count = Math.min(query.limit, MAX_CHUNK) + 1; // one more shows whether a next page exists
      Chunk chunk = hasKeys ? byStart(next, count) : byChange(next, count);
      Map<ActorId, Contents> contents =
          contents(chunk.workflows.stream().map(it -> it.row.actor()).toList());
      for (Listed each : chunk.workflows) {
        if (entries.size() == query.limit) {
          return new WorkflowPage<>(List.copyOf(entries), last.map(cursors::write));
        }
        Optional.ofNullable(contents.get(each.row.actor()))
            .flatMap(it -> entry(each, it))
            .ifPresent(entries::add);
        last = Optional.of(each.place);
      }
      next = chunk.next;
    } while (next.isPresent());
    return new WorkflowPage<>(List.copyOf(entries), Optional.empty());
  }

  private void prepare() {
    if (!hasKeys && !query.started.equals(Period.always())) {
      throw new IllegalArgumentException(
          "A query with withStarted needs a key, because only an index is sorted by start. Add withKey, or use withChanged");
    }
    List<String> declared = type.indexes().stream().map(Index::name).toList();
    List<Index<?>> used = query.keys.stream().<Index<?>>map(Map.Entry::getKey).toList();
    for (Index<?> index : used) {
      if (!declared.contains(index.name())) {
        throw new IllegalArgumentException(
            "The workflow type %s has no %s; register it with withIndex. Its indexes: %s"
                .formatted(type.name(), index, declared));
      }
    }
    if (hasKeys) {
      InputIndexes _ = KeyFilter.indexesOf(store); // or the wait would never end
    }
    InputIndexes.prepareQuery(system, type.actors(), used);
  }

  private Chunk byStart(Optional<Place> after, int count) {
    var selection =
        new InputIndexes.Selection(
            type.name(),
            query.keys.stream()
                .map(it -> it.getKey().name() + InputIndexes.SEPARATOR + it.getValue())
                .toList(),
            query.phases.stream().map(Phase::name).collect(Collectors.toSet()),
            query.prefix,
            query.changed);
    List<Listed> found =
        KeyFilter.newest(store, selection, query.started, after, count).stream()
            .map(it -> new Listed(it.row(), Place.of(it.row(), it.started())))
            .toList();
    return new Chunk(
        found, found.size() < count ? Optional.empty() : Optional.of(found.getLast().place));
  }

  private Chunk byChange(Optional<Place> after, int count) {
    List<StoreAdmin.Group> groups =
        PhaseLabels.STORED.stream()
            .filter(this::selects)
            .map(Phase::name)
            .sorted()
            .map(it -> new StoreAdmin.Group(type.name(), Optional.of(it), 1))
            .toList();
    var filter =
        new WorkflowFilter(
            Optional.empty(),
            Optional.empty(),
            query.prefix,
            Optional.of(query.changed.since()),
            Optional.of(query.changed.before()),
            Optional.empty());
    NewestFirst found =
        NewestFirst.byChange(store, NewestFirst.Source.of(store), groups, filter, after, count)
            .orElseThrow(() -> unsupported("StoreAdmin.newest"));
    return new Chunk(
        found.rows().stream()
            .filter(it ->
                it.actor().name().startsWith(query.prefix)) // the filter takes * for a wildcard
            .map(it -> new Listed(it, Place.of(it, it.changed().orElseThrow())))
            .toList(),
        found.next());
  }

  private boolean selects(Phase phase) {
    return query.phases.isEmpty() ? phase != Phase.NOT_STARTED : query.phases.contains(phase);
  }

  private Map<ActorId, Contents> contents(List<ActorId> workflows) {
    Optional<InputIndexes> own = InputIndexes.of(store);
    if (own.isPresent() && !workflows.isEmpty()) {
      return own.get().contents(workflows);
    }
    Map<ActorId, Contents> found = new HashMap<>();
    for (ActorId each : workflows) {
      for (JournalEntry input : store.entries(each, 0, 1)) {
        store
            .read(each)
            .flatMap(Loaded::state)
            .ifPresent(it -> found.put(each, new Contents(it, input)));
      }
    }
    return found;
  }

  /// {@return empty if the workflow has left the phases, or its name was used again, since it was listed}
  private Optional<WorkflowPage.Entry<I, R>> entry(Listed listed, Contents contents) {
    var state = (Progress) storage.translator(type.name()).readState(contents.state());
    Entry input = Entry.of(contents.input());
    Instant started =
        input.timing().map(it -> Instant.ofEpochMilli(it.begin())).orElse(Instant.EPOCH);
    if (!selects(state.phase()) || (hasKeys && !started.equals(listed.place.changed()))) {
      return Optional.empty();
    }
    return Optional.of(
        new WorkflowPage.Entry<>(
            type.on(system, listed.row.actor().name()),
            state,
            input.value(),
            started,
            listed.row.changed().orElseThrow()));
  }
}
