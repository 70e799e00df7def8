package dev.talma.workflow;

import dev.talma.admin.InputIndexes.Period;
import dev.talma.durable.Index;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/// Selects a page of workflows for [WorkflowType#find]. A workflow has to meet all conditions.
///
/// *Ordering*: a query with a [key][#withKey] returns the newest start first. Any other query returns
/// the latest change first, as the observer does.
///
/// A query is immutable, and every thread may use it.
public final class WorkflowQuery {
  // The fields do not change after a method has returned the query.
  static final class Conditions {
    List<Map.Entry<Index<?>, String>> keys = List.of();
    Set<Phase> phases = Set.of();
    String prefix = "";
    Period started = Period.always();
    Period changed = Period.always();
    String cursor = "";
    int limit = 50;
  }

  final Conditions conditions;

  private WorkflowQuery(Conditions conditions) {
    this.conditions = conditions;
  }

  /// {@return a query for the first 50 of all workflows}
  public static WorkflowQuery all() {
    return new WorkflowQuery(new Conditions());
  }

  private WorkflowQuery with(Consumer<Conditions> change) {
    var copy = new Conditions();
    copy.keys = conditions.keys;
    copy.phases = conditions.phases;
    copy.prefix = conditions.prefix;
    copy.started = conditions.started;
    copy.changed = conditions.changed;
    copy.cursor = conditions.cursor;
    copy.limit = conditions.limit;
    change.accept(copy);
    return new WorkflowQuery(copy);
  }

  /// {@return a copy of this query that requires one more key} The store follows the index of the
  /// first key, so name the rarest key first. By default, a query requires no key. Each call adds
  /// one.
  ///
  /// @param index an [index of the type][WorkflowType#withIndex]
  /// @param key the exact text; no character is a wildcard
  public WorkflowQuery withKey(Index<?> index, String key) {
    List<Map.Entry<Index<?>, String>> keys = new ArrayList<>(conditions.keys);
    keys.add(Map.entry(Objects.requireNonNull(index, "index"), Objects.requireNonNull(key, "key")));
    return with(copy -> copy.keys = keys);
  }

  /// {@return a copy of this query for the workflows in one of these phases} By default, a query
  /// matches all phases.
  ///
  /// @param phases they replace those of an earlier call; none for all phases
  /// @throws IllegalArgumentException for [Phase#NOT_STARTED]
  public WorkflowQuery withPhases(Phase... phases) {
    Set<Phase> selected = Set.copyOf(List.of(phases));
    if (selected.contains(Phase.NOT_STARTED)) {
      throw new IllegalArgumentException("No stored workflow has the phase NOT_STARTED");
    }
    return with(copy -> copy.phases = selected);
  }

  /// {@return a copy of this query for the workflows whose names begin with a string} By default, a
  /// query matches all names. A second call replaces the first.
  ///
  /// @param prefix the exact text; no character is a wildcard
  public WorkflowQuery withNamePrefix(String prefix) {
    Objects.requireNonNull(prefix, "prefix");
    return with(copy -> copy.prefix = prefix);
  }

  /// {@return a copy of this query for the workflows that have started in a range of time} The
  /// query also needs a [key][#withKey]. Starts and both bounds count in whole milliseconds. By
  /// default, a query matches all times. A second call replaces the first.
  ///
  /// @param since inclusive; [Instant#MIN] for no bound
  /// @param before exclusive; [Instant#MAX] for no bound
  /// @throws IllegalArgumentException if the range is empty
  public WorkflowQuery withStarted(Instant since, Instant before) {
    requireRange(since, before);
    return with(copy ->
        copy.started =
            new Period(
                since.truncatedTo(ChronoUnit.MILLIS), before.truncatedTo(ChronoUnit.MILLIS)));
  }

  /// {@return a copy of this query for the workflows whose last change is in a range of time} By
  /// default, a query matches all times. A second call replaces the first.
  ///
  /// @param since inclusive; [Instant#MIN] for no bound
  /// @param before exclusive; [Instant#MAX] for no bound
  /// @throws IllegalArgumentException if the range is empty
  public WorkflowQuery withChanged(Instant since, Instant before) {
    requireRange(since, before);
    return with(copy -> copy.changed = new Period(since, before));
  }

  private static void requireRange(Instant since, Instant before) {
    if (!Objects.requireNonNull(since, "since")
        .isBefore(Objects.requireNonNull(before, "before"))) {
      throw new IllegalArgumentException(
          "The time range is empty: %s is not before %s".formatted(since, before));
    }
  }

  /// {@return a copy of this query that sets how many workflows a page has at most} The default is
  /// 50. A second call replaces the first.
  ///
  /// @param limit the greatest number of workflows
  /// @throws IllegalArgumentException if the limit is not positive
  public WorkflowQuery withLimit(int limit) {
    if (limit < 1) {
      throw new IllegalArgumentException("The limit of a list is at least 1, not " + limit);
    }
    return with(copy -> copy.limit = limit);
  }

  /// {@return a copy of this query that continues after a page} A cursor is only a position, so it
  /// cannot lift a condition of the query. By default, a query returns the first page. A second
  /// call replaces the first.
  ///
  /// @param cursor the [WorkflowPage#next()] of the same query; the empty string for the first page
  public WorkflowQuery withCursor(String cursor) {
    Objects.requireNonNull(cursor, "cursor; for the first page, pass the empty string");
    return with(copy -> copy.cursor = cursor);
  }
}
