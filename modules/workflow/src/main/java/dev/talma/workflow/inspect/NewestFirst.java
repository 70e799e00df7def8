package dev.talma.workflow.inspect;

import dev.talma.durable.ActorId;
import dev.talma.durable.StoreAdmin;
import dev.talma.durable.StoreAdmin.Row;
import dev.talma.workflow.WorkflowStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// A page of matching workflows, sorted by their last change, and then by type, phase and name.
///
/// @param next the place after which the search goes on; empty at its end. Even an empty page may
///   have a next one
public record NewestFirst(List<Row> rows, Optional<Place> next) {
  /// How many rows are read for each group, if the store's search is less exact than the filter.
  private static final int CANDIDATES = 200;

  private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9 .:@+-]+");

  /// The last row of the page before.
  public record Place(Instant changed, ActorId actor, String phase) {
    private int compareGroup(StoreAdmin.Group group) {
      int byType = actor.type().compareTo(group.type());
      return byType != 0 ? byType : phase.compareTo(group.label().orElseThrow());
    }
  }

  /// {@return the next matches; empty if the store keeps no times}
  ///
  /// @param groups see [StoreAdmin#groups]
  public static Optional<NewestFirst> read(
      StoreAdmin store,
      List<StoreAdmin.Group> groups,
      WorkflowFilter filter,
      Optional<Place> after,
      int count) {
    int most =
        filter.cause().isEmpty() && filter.name().equals(filter.prefix()) ? count + 1 : CANDIDATES;
    List<Row> candidates = new ArrayList<>();
    for (StoreAdmin.Group group : groups) {
      if (selects(filter, group)) {
        Optional<List<Row>> rows = store.newest(search(filter, group, after), most);
        if (rows.isEmpty()) {
          return Optional.empty();
        }
        candidates.addAll(rows.get());
      }
    }
    // The sort is stable, so it keeps the store's order of groups and names.
    candidates.sort(Comparator.comparing(NewestFirst::changed).reversed());
    filter.since().ifPresent(since -> candidates.removeIf(it -> changed(it).isBefore(since)));
    List<Row> found = new ArrayList<>();
    int read = 0;
    for (; read < Math.min(most, candidates.size()) && found.size() < count; read++) {
      if (filter.matches(store, candidates.get(read))) {
        found.add(candidates.get(read));
      }
    }
    Optional<Row> last =
        read < candidates.size() || read == most
            ? Optional.of(candidates.get(read - 1))
            : Optional.empty();
    return Optional.of(
        new NewestFirst(
            found, last.map(it -> new Place(changed(it), it.actor(), it.label().orElseThrow()))));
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
      WorkflowFilter filter, StoreAdmin.Group group, Optional<Place> after) {
    Instant until =
        after
            .map(it -> it.compareGroup(group) > 0 ? it.changed.minusNanos(1) : it.changed)
            .or(() -> filter.before().map(it -> it.minusNanos(1)))
            .orElse(Instant.MAX);
    return new StoreAdmin.Search(
        group.type(),
        group.label().orElseThrow(),
        filter.prefix(),
        longestPlain(filter.name().substring(filter.prefix().length())),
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
