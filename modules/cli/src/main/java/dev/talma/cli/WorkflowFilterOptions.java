package dev.talma.cli;

import dev.talma.durable.ActorId;
import dev.talma.durable.StoreAdmin;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.inspect.PositionFilter;
import dev.talma.workflow.inspect.WorkflowFilter;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/// The options that select workflows.
final class WorkflowFilterOptions {
  /// The phases of stored workflows.
  static final class Phases implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return WorkflowFilter.phases().iterator();
    }
  }

  @Option(
      names = "--phase",
      paramLabel = "PHASE",
      completionCandidates = Phases.class,
      description = "One of ${COMPLETION-CANDIDATES}.")
  private Optional<Phase> phase = Optional.empty();

  @Option(
      names = "--name",
      paramLabel = "TEXT",
      description = "The beginning of the name; * matches any string.")
  private String name = "";

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description =
          "Last changed since an age (30m, 2h, 1 day), a date (2027-01-31), or a time (08:00, 2027-01-31T08:00Z). Without a zone, that of this machine counts.")
  private Optional<String> since = Optional.empty();

  @Option(
      names = "--before",
      paramLabel = "TIME",
      description = "Last changed before a time or an age.")
  private Optional<String> before = Optional.empty();

  @Option(
      names = "--cause",
      paramLabel = "TEXT",
      description = "A part of the error, or of what the workflow waits for.")
  private String cause = "";

  @Option(
      names = "--key",
      paramLabel = "INDEX=KEY",
      description =
          "A key in an index of the type, such as tenant=acme. If repeated, a workflow needs all keys.")
  private List<String> keys = new ArrayList<>();

  @Option(
      names = "--at",
      paramLabel = "CALL",
      description = "The open call, as the summary prints it, such as 'step charge'.")
  private Optional<String> at = Optional.empty();

  @Option(
      names = "--not-at",
      paramLabel = "CALL",
      description = "An open call other than this one. May be repeated.")
  private List<String> notAt = new ArrayList<>();

  @Option(
      names = "--exception",
      paramLabel = "CLASS",
      description = "The class of the open call's exception, with or without its package; or none.")
  private Optional<String> exception = Optional.empty();

  @Option(
      names = "--at-since",
      paramLabel = "TIME",
      description =
          "The open call has begun since a time or an age. Unlike for --since, retries do not count.")
  private Optional<String> atSince = Optional.empty();

  @Option(
      names = "--at-before",
      paramLabel = "TIME",
      description = "The open call has begun before a time or an age.")
  private Optional<String> atBefore = Optional.empty();

  /// The ages count from one moment, so that the count and the change of `all` select alike.
  private final ZonedDateTime now = ZonedDateTime.now(ZoneId.systemDefault());

  /// {@return the conditions on the open call; empty if there are none}
  Optional<PositionFilter> position() {
    if (at.isEmpty()
        && notAt.isEmpty()
        && exception.isEmpty()
        && atSince.isEmpty()
        && atBefore.isEmpty()) {
      return Optional.empty();
    }
    if (Stream.concat(at.stream(), notAt.stream()).anyMatch(it -> !it.strip().contains(" "))) {
      throw CommandFailure.wrongUse(
          "Write a call with its kind, as workflows summary prints it: --at 'step charge'");
    }
    if (phase.filter(Phase::isEnded).isPresent()) {
      throw CommandFailure.wrongUse(
          "Only an open workflow is at a call. For an ended one, use --cause, --since or --before");
    }
    return Optional.of(
        new PositionFilter(
            at,
            notAt,
            exception,
            atSince.map(text -> TimeArgumentParser.parse(text, now)),
            atBefore.map(text -> TimeArgumentParser.parse(text, now))));
  }

  /// Fails for a mistyped type, which must not look like a type without matches.
  static void requireType(StoreAdmin store, Optional<String> type) {
    List<String> known = WorkflowFilter.types(store);
    if (type.isPresent() && !known.contains(type.get())) {
      throw CommandFailure.notFound(
          "The store has no workflow of the type %s. Its types are %s"
              .formatted(type.get(), known));
    }
  }

  boolean selectsAll() {
    return cause.isEmpty()
        && position().isEmpty()
        && keys.isEmpty()
        && phase.isEmpty()
        && name.isEmpty()
        && since.isEmpty()
        && before.isEmpty();
  }

  /// {@return the matches after a name} Each page is read when it is needed.
  Stream<List<StoreAdmin.Row>> pages(
      StoreAdmin store, Optional<String> type, String after, int size) {
    if (phase.isPresent() && !WorkflowFilter.isPhase(phase.map(Phase::name))) {
      throw CommandFailure.wrongUse("--phase is one of " + WorkflowFilter.phases());
    }
    if (keys.stream().anyMatch(key -> key.matches("(?s)[^=]*=\\s*"))) {
      throw CommandFailure.wrongUse(
          "The key in --key is empty, perhaps because a variable is not set");
    }
    var filter =
        new WorkflowFilter(
            type,
            phase.map(Phase::name),
            name,
            since.map(text -> TimeArgumentParser.parse(text, now)),
            before.map(text -> TimeArgumentParser.parse(text, now)),
            Optional.of(cause).filter(it -> !it.isEmpty()),
            keys,
            position());
    requireType(store, type);
    var first = Optional.of(filter.page(store, new ActorId(type.orElse(""), after), size));
    return Stream.iterate(
            first,
            Optional::isPresent,
            page -> page.orElseThrow().next().map(next -> filter.page(store, next, size)))
        .map(page -> page.orElseThrow().rows());
  }
}
