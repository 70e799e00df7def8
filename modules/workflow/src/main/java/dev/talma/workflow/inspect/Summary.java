package dev.talma.workflow.inspect;

import dev.talma.durable.ActorId;
import dev.talma.durable.StoreAdmin;
import dev.talma.plumbing.SafeToString;
import dev.talma.workflow.internal.model.PhaseLabels;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Groups the open workflows by their [positions][Positions]: one row for each type, phase, call and
/// class of exception.
///
/// The workflows are read in small batches, each of which takes its turn among the store's lists. So
/// commits continue meanwhile, and the result is no snapshot.
public final class Summary {
  /// How many workflows are read of each type and phase.
  public static final int MAX_READ = 10_000;

  /// How many rows of a type and phase name their call. A step name for each item makes many more.
  private static final int MAX_NAMED = 20;

  private static final int BATCH = 250;
  private static final int MAX_MESSAGE = 300;

  /// The workflows at one place. A workflow with several failing calls counts in the row of each.
  ///
  /// @param call see [Position#call()]; empty for the row of all calls that have no row of their own
  /// @param notAt for such a row, the calls with the same exception that have their own rows
  /// @param exception see [Position#exception()]
  /// @param oldest the earliest beginning of the call; empty if none is stored
  /// @param message the message of the oldest call, as an example
  /// @param isPartial whether the type has more than [#MAX_READ] workflows in the phase, so that the
  ///   count is a lower bound, and rows may be missing
  public record Row(
      String actorType,
      String phase,
      Optional<String> call,
      List<String> notAt,
      String exception,
      int count,
      Optional<Instant> oldest,
      Optional<Instant> newest,
      String message,
      boolean isPartial) {}

  private record Key(String call, String exception) {}

  /// The workflows and the times of one row.
  private static final class Tally {
    final Set<ActorId> workflows = new HashSet<>();
    Instant oldest = Instant.MAX;
    Instant newest = Instant.MIN;
    String message = "";

    void add(ActorId workflow, Position position) {
      include(
          position.since().orElse(Instant.MAX),
          position.since().orElse(Instant.MIN),
          SafeToString.cut(position.message(), MAX_MESSAGE));
      workflows.add(workflow);
    }

    void add(Tally other) {
      include(other.oldest, other.newest, other.message);
      workflows.addAll(other.workflows);
    }

    private void include(Instant first, Instant last, String example) {
      if (workflows.isEmpty() || first.isBefore(oldest)) {
        oldest = first;
        message = example;
      }
      newest = last.isAfter(newest) ? last : newest;
    }
  }

  private final String type;
  private final String phase;
  private final Map<Key, Tally> tallies = new LinkedHashMap<>();
  private boolean isPartial;

  private Summary(String type, String phase) {
    this.type = type;
    this.phase = phase;
  }

  /// {@return the rows: first the stuck workflows, then the failing ones, each with the largest first}
  ///
  /// @param type empty for all types
  public static List<Row> read(StoreAdmin store, Optional<String> type) {
    var positions = new Positions(store);
    List<Row> rows = new ArrayList<>();
    for (StoreAdmin.Group group : store.groups(1)) {
      if (group.label().filter(PhaseLabels::isOpen).isPresent()
          && type.map(group.type()::equals).orElse(true)) {
        var summary = new Summary(group.type(), group.label().orElseThrow());
        summary.count(store, positions);
        rows.addAll(summary.rows());
      }
    }
    rows.sort(
        Comparator.comparing((Row it) -> !it.phase.equals(StoreAdmin.STUCK))
            .thenComparing(it -> !it.phase.equals(StoreAdmin.STUCK) && it.exception.isEmpty())
            .thenComparing(Comparator.comparingInt(Row::count).reversed()));
    return rows;
  }

  /// {@return the name of an exception's class, without its package and its outer classes}
  public static String simpleName(String exception) {
    return exception.substring(
        Math.max(exception.lastIndexOf('.'), exception.lastIndexOf('$')) + 1);
  }

  private void count(StoreAdmin store, Positions positions) {
    String after = "";
    for (int read = 0; read < MAX_READ; read += BATCH) {
      List<StoreAdmin.Row> batch = store.actors(type, Optional.of(phase), after, BATCH);
      Map<ActorId, List<Position>> found = positions.of(batch);
      for (StoreAdmin.Row row : batch) {
        for (Position each : found.getOrDefault(row.actor(), List.of())) {
          tallies
              .computeIfAbsent(new Key(each.call(), each.exception()), _ -> new Tally())
              .add(row.actor(), each);
        }
      }
      if (batch.size() < BATCH) {
        return;
      }
      after = batch.getLast().actor().name();
    }
    isPartial = !store.actors(type, Optional.of(phase), after, 1).isEmpty();
  }

  private List<Row> rows() {
    List<Map.Entry<Key, Tally>> all = new ArrayList<>(tallies.entrySet());
    all.sort(Comparator.comparingInt(it -> -it.getValue().workflows.size()));
    List<Map.Entry<Key, Tally>> named = all.subList(0, Math.min(MAX_NAMED, all.size()));
    List<Row> rows = new ArrayList<>();
    named.forEach(it -> rows.add(row(it)));
    all.stream()
        .skip(MAX_NAMED)
        .collect(
            Collectors.groupingBy(
                it -> it.getKey().exception, LinkedHashMap::new, Collectors.toList()))
        .forEach((exception, rest) -> {
          var sum = new Tally();
          rest.forEach(it -> sum.add(it.getValue()));
          List<String> notAt =
              named.stream()
                  .map(Map.Entry::getKey)
                  .filter(it -> it.exception.equals(exception))
                  .map(Key::call)
                  .toList();
          rows.add(
              rest.size() == 1
                  ? row(rest.getFirst())
                  : row(Optional.empty(), notAt, exception, sum));
        });
    return rows;
  }

  private Row row(Map.Entry<Key, Tally> one) {
    return row(Optional.of(one.getKey().call), List.of(), one.getKey().exception, one.getValue());
  }

  private Row row(Optional<String> call, List<String> notAt, String exception, Tally tally) {
    return new Row(
        type,
        phase,
        call,
        notAt,
        exception,
        tally.workflows.size(),
        Optional.of(tally.oldest).filter(Instant.MAX::isAfter),
        Optional.of(tally.newest).filter(Instant.MIN::isBefore),
        tally.message,
        isPartial);
  }
}
