package dev.talma.cli;

import dev.talma.durable.ActorId;
import dev.talma.durable.StoreAdmin;
import dev.talma.workflow.inspect.CallList;
import dev.talma.workflow.inspect.LiveStep;
import dev.talma.workflow.inspect.Position;
import dev.talma.workflow.inspect.PositionFilter;
import dev.talma.workflow.inspect.Positions;
import dev.talma.workflow.inspect.Step;
import dev.talma.workflow.inspect.Summary;
import dev.talma.workflow.inspect.WorkflowFilter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Gatherers;

/// Makes the rows that the commands for workflows print.
final class WorkflowTables {
  private static final int BATCH = 250;

  private WorkflowTables() {}

  /// {@return the rows of `list`} Only a filter by position adds the fields of the open call, because
  /// scripts read the other lists.
  static List<ResultFields> listed(
      StoreAdmin store, List<StoreAdmin.Row> rows, Optional<PositionFilter> filter) {
    if (filter.isEmpty()) {
      return rows.stream().map(row -> listed(store, row)).toList();
    }
    var positions = new Positions(store);
    return rows.stream()
        .gather(Gatherers.windowFixed(BATCH))
        .flatMap(batch -> {
          Map<ActorId, List<Position>> found = positions.of(batch);
          return batch.stream()
              .map(row -> {
                Optional<Position> at =
                    found.getOrDefault(row.actor(), List.of()).stream()
                        .filter(filter.get()::matches)
                        .findFirst();
                return listed(store, row)
                    .and("at", at.map(Position::call))
                    .and("since", age(at.flatMap(Position::since)));
              });
        })
        .toList();
  }

  private static ResultFields listed(StoreAdmin store, StoreAdmin.Row row) {
    return new ResultFields()
        .and("type", row.actor().type())
        .and("name", row.actor().name())
        .and("phase", row.label())
        .and("changed", row.changed())
        .and("detail", WorkflowFilter.detail(store, row));
  }

  static ResultFields fields(Summary.Row row, String shownException) {
    Optional<String> exception = Optional.of(row.exception()).filter(it -> !it.isEmpty());
    return new ResultFields()
        .and("type", row.actorType())
        .and("phase", row.phase())
        .and(
            "count",
            new ResultFields.Shown(row.count(), row.count() + (row.isPartial() ? "+" : "")))
        .and("at", new ResultFields.Shown(row.call(), row.call().orElse("(other calls)")))
        .and("notAt", row.notAt())
        .and("exception", new ResultFields.Shown(exception, shownException))
        .and("oldest", age(row.oldest()))
        .and("newest", age(row.newest()))
        .and("message", row.message())
        .and("partial", row.isPartial());
  }

  /// {@return a time that people see as an age, such as `39 min`} JSON has the time itself.
  private static ResultFields.Shown age(Optional<Instant> time) {
    return new ResultFields.Shown(time, time.map(it -> duration(millisSince(it))).orElse("-"));
  }

  private static long millisSince(Instant time) {
    return Math.max(0, Duration.between(time, Instant.now()).toMillis());
  }

  /// Rounds as the observer's page does.
  private static String duration(long millis) {
    long minutes = Math.round(millis / 60_000.0);
    if (millis < 100_000) {
      return millis < 1_000 ? millis + " ms" : Math.round(millis / 1_000.0) + " s";
    }
    if (minutes < 48 * 60) {
      return minutes < 120 ? minutes + " min" : Math.round(minutes / 60.0) + " h";
    }
    return Math.round(minutes / (24 * 60.0)) + " days";
  }

  static ResultFields fields(LiveStep step) {
    return new ResultFields()
        .and("kind", step.kind())
        .and("name", step.name().isEmpty() ? "(the first step)" : step.name())
        .and("attempt", Optional.of(step.attempt()).filter(it -> it > 0))
        .and("begin", step.since())
        .and("millis", millisSince(step.since()));
  }

  static ResultFields fields(Step event) {
    return new ResultFields()
        .and("number", event.number())
        .and("kind", event.kind())
        .and("name", event.name())
        .and("outcome", event.outcome())
        .and("begin", event.begin())
        .and("millis", event.millis())
        .and("attempts", Optional.of(event.attempts()).filter(it -> it > 0))
        .and(ResultPrinter.TRACE, event.trace().map(ResultFields.Lines::new))
        .and("value", value(event));
  }

  /// An open call shows its time so far. The line of an open child has the child's status as its value.
  static ResultFields fields(CallList.Line line) {
    Step call = line.call();
    boolean isOpen = List.of("open", "failing", "stuck").contains(call.outcome());
    return new ResultFields()
        .and("kind", call.kind())
        .and("name", call.name())
        .and("outcome", call.outcome())
        .and("begin", call.begin())
        .and("millis", isOpen ? call.begin().map(WorkflowTables::millisSince) : call.millis())
        .and("attempts", Optional.of(call.attempts()).filter(it -> it > 0))
        .and("phase", line.status().map(CallList.Status::phase))
        .and("key", call.key())
        .and(ResultPrinter.TRACE, call.trace().map(ResultFields.Lines::new))
        .and("value", value(call).or(() -> line.status().map(CallList.Status::detail)));
  }

  private static Optional<Object> value(Step event) {
    Object value =
        event.hasResult() || event.outcome().equals("unread")
            ? new ResultFields.Json(event.value())
            : event.value();
    return Optional.of(value).filter(_ -> !event.value().isEmpty());
  }
}
