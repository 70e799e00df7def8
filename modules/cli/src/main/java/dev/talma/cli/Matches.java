package dev.talma.cli;

import dev.talma.durable.ActorId;
import dev.talma.durable.StoreAdmin;
import dev.talma.observer.stored.StoredLimit;
import dev.talma.observer.stored.WorkflowFilter;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/// The options that select workflows.
final class Matches {
  /// The labels of stored workflows.
  enum Phase {
    RUNNING,
    WAITING,
    STUCK,
    DONE,
    FAILED,
    CANCELLED,
    ABANDONED
  }

  @Option(names = "--phase", paramLabel = "PHASE", description = "One of ${COMPLETION-CANDIDATES}.")
  private Optional<Phase> phase = Optional.empty();

  @Option(
      names = "--name",
      paramLabel = "TEXT",
      description = "The beginning of the name; * stands for any text.")
  private String name = "";

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description = "Last changed since a time (2027-01-31T08:00Z) or an age (30m, 2h, 7d).")
  private Optional<String> since = Optional.empty();

  @Option(
      names = "--before",
      paramLabel = "TIME",
      description = "Last changed before a time or an age.")
  private Optional<String> before = Optional.empty();

  boolean selectsAll() {
    return phase.isEmpty() && name.isEmpty() && since.isEmpty() && before.isEmpty();
  }

  /// {@return the matches after a name} Each page is read when it is needed.
  Stream<List<StoreAdmin.Row>> pages(
      StoreAdmin store, Optional<String> type, String after, int size) {
    var filter =
        new WorkflowFilter(
            type,
            phase.map(Phase::name),
            name,
            since.map(Matches::time),
            before.map(Matches::time));
    List<String> known = WorkflowFilter.types(store);
    if (type.isPresent() && !known.contains(type.get())) {
      throw CommandFailure.notFound(
          "The store has no workflow of the type %s. Its types are %s"
              .formatted(type.get(), known));
    }
    var first = Optional.of(filter.page(store, new ActorId(type.orElse(""), after), size));
    return Stream.iterate(
            first,
            Optional::isPresent,
            page -> page.orElseThrow().next().map(next -> filter.page(store, next, size)))
        .map(page -> page.orElseThrow().rows());
  }

  private static Instant time(String text) {
    try {
      return StoredLimit.duration(text)
          .map(Instant.now()::minus)
          .orElseGet(() -> OffsetDateTime.parse(text).toInstant());
    } catch (DateTimeException _) {
      throw CommandFailure.wrongUse(
          "A time is like 2027-01-31T08:00Z, 30m, 2h or 7d, and not " + text);
    }
  }
}
