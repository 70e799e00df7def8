package dev.talma.workflow.inspect;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import dev.talma.admin.InputIndexes;
import dev.talma.admin.InputIndexes.Match;
import dev.talma.admin.InputIndexes.Period;
import dev.talma.durable.ActorId;
import dev.talma.durable.StoreAdmin;
import dev.talma.durable.StoreAdmin.Row;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.internal.model.PhaseLabels;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// A page of matching workflows, sorted by their last change, and then by type, phase and name.
/// With a key in the filter, they are sorted by their start.
///
/// @param next the place after which the search goes on; empty at its end. Even an empty page may
///   have a next one
public record NewestFirst(List<Row> rows, Optional<Place> next) {
  /// How many rows are read for each group, if the store's search is less exact than the filter.
  private static final int CANDIDATES = 200;

  private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9 .:@+-]+");

  /// Reads the candidates of several groups, in their order; empty if the store keeps no times.
  public interface Source {
    Optional<List<Row>> newest(List<StoreAdmin.Search> searches, int limit);

    /// {@return the source for a store} Talma's own stores read the open phases of a type at one moment. A
    /// custom store gets one call of [StoreAdmin#newest] for each group.
    static Source of(StoreAdmin store) {
      return InputIndexes.of(store).map(Source::byType).orElseGet(() -> byGroup(store));
    }

    private static Source byType(InputIndexes store) {
      return (searches, limit) -> {
        List<Row> all = new ArrayList<>();
        searches.stream()
            .collect(groupingBy(StoreAdmin.Search::type, LinkedHashMap::new, toList()))
            .forEach((_, ofType) -> all.addAll(store.lastChanged(ofType, limit)));
        return Optional.of(all);
      };
    }

    private static Source byGroup(StoreAdmin store) {
      return (searches, limit) -> {
        List<Row> all = new ArrayList<>();
        for (StoreAdmin.Search search : searches) {
          Optional<List<Row>> rows = store.newest(search, limit);
          if (rows.isEmpty()) {
            return Optional.empty();
          }
          all.addAll(rows.get());
        }
        return Optional.of(all);
      };
    }
  }

  /// The last row of the page before.
  ///
  /// @param changed the time by which the list is sorted
  public record Place(Instant changed, ActorId actor, String phase) {
    public static Place of(Row row, Instant time) {
      return new Place(time, row.actor(), row.label().orElseThrow());
    }

    private int compareGroup(StoreAdmin.Group group) {
      int byType = actor.type().compareTo(group.type());
      return byType != 0 ? byType : phase.compareTo(group.label().orElseThrow());
    }
  }

  /// {@return the next matches; empty if the store keeps no times, or the filter has a position}
  ///
  /// @param groups see [StoreAdmin#groups]
  public static Optional<NewestFirst> read(
      StoreAdmin store,
      List<StoreAdmin.Group> groups,
      WorkflowFilter filter,
      Optional<Place> after,
      int count) {
    if (filter.position().isPresent()) {
      return Optional
          .empty(); // each retry is a change, so these workflows would move between the pages
    }
    if (!filter.keys().isEmpty()) {
      return Optional.of(byStart(store, filter, after, count));
    }
    List<StoreAdmin.Group> possible = possibleGroups(groups);
    return possible.isEmpty() || keepsTimes(store)
        ? byChange(store, Source.of(store), possible, filter, after, count)
        : Optional.empty();
  }

  /// A workflow can enter a phase that was empty when the groups were counted. So the open phases of each type
  /// are read, which takes one statement. Empty ended phases are read only if the type had an open workflow.
  private static List<StoreAdmin.Group> possibleGroups(List<StoreAdmin.Group> counted) {
    Map<String, List<String>> phasesOfTypes =
        counted.stream()
            .filter(it -> WorkflowFilter.isPhase(it.label()))
            .collect(
                groupingBy(
                    StoreAdmin.Group::type,
                    LinkedHashMap::new,
                    mapping(it -> it.label().orElseThrow(), toList())));
    List<StoreAdmin.Group> possible = new ArrayList<>();
    phasesOfTypes.forEach((type, phases) -> {
      boolean hadOpen = phases.stream().anyMatch(PhaseLabels::isOpen);
      WorkflowFilter.phases().stream()
          .filter(it -> hadOpen || PhaseLabels.isOpen(it) || phases.contains(it))
          .sorted()
          .forEach(it -> possible.add(new StoreAdmin.Group(type, Optional.of(it), 1)));
    });
    return possible;
  }

  /// The store in memory keeps no times of changes, although its [Source] derives some from the journals.
  private static boolean keepsTimes(StoreAdmin store) {
    var withoutMatches = new StoreAdmin.Search("", StoreAdmin.STUCK, "", "", "", Instant.MAX, "");
    return store.newest(withoutMatches, 1).isPresent();
  }

  private static int maxCandidates(StoreAdmin store, WorkflowFilter filter, int count) {
    return filter.cause().isEmpty() && filter.name().equals(filter.prefix(store))
        ? count + 1
        : CANDIDATES;
  }

  private static NewestFirst byStart(
      StoreAdmin store, WorkflowFilter filter, Optional<Place> after, int count) {
    List<Match> candidates = new ArrayList<>();
    for (String type : filter.selectedTypes(store)) {
      candidates.addAll(
          KeyFilter.newest(
              store,
              KeyFilter.selection(store, filter, type),
              Period.always(),
              after,
              maxCandidates(store, filter, count)));
    }
    candidates.sort(Comparator.comparing(Match::started).reversed());
    return first(
        store,
        filter,
        count,
        candidates.stream().map(Match::row).toList(),
        it -> candidates.get(it).started());
  }

  /// As [#read], for a filter without keys.
  public static Optional<NewestFirst> byChange(
      StoreAdmin store,
      Source source,
      List<StoreAdmin.Group> groups,
      WorkflowFilter filter,
      Optional<Place> after,
      int count) {
    List<StoreAdmin.Search> searches =
        groups.stream()
            .filter(it -> selects(filter, it))
            .map(it -> search(store, filter, it, after))
            .toList();
    Optional<List<Row>> rows = source.newest(searches, maxCandidates(store, filter, count));
    if (rows.isEmpty()) {
      return Optional.empty();
    }
    List<Row> candidates = new ArrayList<>(rows.get());
    // The sort is stable, so it keeps the store's order of groups and names.
    candidates.sort(Comparator.comparing(NewestFirst::changed).reversed());
    // A workflow that has just ended can be read in two phases.
    Set<ActorId> seen = new HashSet<>();
    candidates.removeIf(it -> !seen.add(it.actor()));
    filter.since().ifPresent(since -> candidates.removeIf(it -> changed(it).isBefore(since)));
    return Optional.of(first(store, filter, count, candidates, it -> changed(candidates.get(it))));
  }

  /// @param times returns the time by which the candidate at an index is sorted
  private static NewestFirst first(
      StoreAdmin store,
      WorkflowFilter filter,
      int count,
      List<Row> candidates,
      IntFunction<Instant> times) {
    int most = maxCandidates(store, filter, count);
    List<Row> found = new ArrayList<>();
    int read = 0;
    for (; read < Math.min(most, candidates.size()) && found.size() < count; read++) {
      if (filter.matches(store, candidates.get(read))) {
        found.add(candidates.get(read));
      }
    }
    boolean hasMore = read < candidates.size() || read == most;
    return new NewestFirst(
        found,
        hasMore
            ? Optional.of(Place.of(candidates.get(read - 1), times.apply(read - 1)))
            : Optional.empty());
  }

  private static Instant changed(Row row) {
    return row.changed().orElseThrow();
  }

  /// A workflow that is done has no cause.
  private static boolean selects(WorkflowFilter filter, StoreAdmin.Group group) {
    return WorkflowFilter.isPhase(group.label())
        && filter.actorType().map(group.type()::equals).orElse(true)
        && (filter.phase().isEmpty() || filter.phase().equals(group.label()))
        && (filter.cause().isEmpty()
            || !group.label().equals(Optional.of(WorkflowStatus.Phase.DONE.name())));
  }

  private static StoreAdmin.Search search(
      StoreAdmin store, WorkflowFilter filter, StoreAdmin.Group group, Optional<Place> after) {
    Instant until =
        after
            .map(it -> it.compareGroup(group) > 0 ? it.changed.minusNanos(1) : it.changed)
            .or(() -> filter.before().map(it -> it.minusNanos(1)))
            .orElse(Instant.MAX);
    return new StoreAdmin.Search(
        group.type(),
        group.label().orElseThrow(),
        filter.prefix(store),
        longestPlain(filter.name().substring(filter.prefix(store).length())),
        longestPlain(filter.cause().orElse("")).toLowerCase(Locale.ROOT),
        until,
        after.filter(it -> it.compareGroup(group) == 0).map(it -> it.actor.name()).orElse(""));
  }

  /// {@return the longest part of a text that neither JSON nor a store escapes}
  private static String longestPlain(String text) {
    return PLAIN
        .matcher(text)
        .results()
        .map(MatchResult::group)
        .max(Comparator.comparingInt(String::length))
        .orElse("");
  }
}
