package dev.talma.workflow.inspect;

import static java.util.stream.Collectors.joining;

import dev.talma.admin.InputIndexes;
import dev.talma.durable.ActorId;
import dev.talma.durable.JournalEntry;
import dev.talma.durable.StoreAdmin;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.model.ExecutionState;
import dev.talma.workflow.internal.model.ExecutionStateParser;
import dev.talma.workflow.internal.model.Failure;
import dev.talma.workflow.internal.model.Frontier;
import dev.talma.workflow.internal.model.JoinCondition;
import dev.talma.workflow.internal.model.Pending;
import dev.talma.workflow.internal.model.PhaseLabels;
import dev.talma.workflow.internal.model.Progress;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads where open workflows stand. The summary and the filters both use this class, so a row of the
/// summary and its list agree.
///
/// A workflow has one [Position] for each call that is failing, or else one for its open call. For
/// example, an order whose parallel steps `insure` and `reserve` both fail has two positions. While
/// both steps run, its position is `join insure and reserve`.
public final class Positions {
  /// The name of a wait whose promises are too long to list: see [Call#nameOfJoin].
  static final Pattern UNNAMED_PROMISES = Pattern.compile("(\\d+) promises \\(\\p{XDigit}{8}\\)");

  private static final Comparator<Position> OLDEST_FIRST =
      Comparator.comparing((Position it) -> it.since().orElse(Instant.MAX))
          .thenComparing(Position::call);

  private static final Position UNREADABLE =
      new Position(Position.FUNCTION, "", "The stored state cannot be read", Optional.empty());

  private final StoreAdmin store;

  /// Tells the child `shipment:7` from a step `charge:7` among the promises of a wait.
  private final Set<String> types;

  /// A state, with the last entry of its journal if the store has returned that.
  record Head(Progress state, Optional<Entry> last) {}

  public Positions(StoreAdmin store) {
    this.store = store;
    this.types = Set.copyOf(WorkflowFilter.types(store));
  }

  /// {@return the positions of the open workflows in a list, the oldest first} A workflow is left out
  /// if its phase has changed since the list was read.
  public Map<ActorId, List<Position>> of(List<StoreAdmin.Row> rows) {
    List<StoreAdmin.Row> open =
        rows.stream().filter(it -> it.label().filter(PhaseLabels::isOpen).isPresent()).toList();
    Map<ActorId, Head> heads = heads(store, open.stream().map(StoreAdmin.Row::actor).toList());
    Map<ActorId, List<Position>> found = new HashMap<>();
    for (StoreAdmin.Row row : open) {
      Head head = heads.get(row.actor());
      if (head == null) {
        found.put(row.actor(), List.of(UNREADABLE));
      } else if (row.label().equals(Optional.of(head.state.phase().name()))) {
        found.put(row.actor(), of(head));
      }
    }
    return found;
  }

  /// {@return the heads of those workflows that exist} Talma's own stores need one statement.
  static Map<ActorId, Head> heads(StoreAdmin store, List<ActorId> workflows) {
    Map<ActorId, Head> found = new HashMap<>();
    InputIndexes own = InputIndexes.of(store).orElse(null);
    if (own == null || workflows.isEmpty()) {
      for (ActorId each : workflows) {
        WorkflowJson.read(store, each)
            .ifPresent(it -> found.put(each, new Head(it, Optional.empty())));
      }
      return found;
    }
    own.heads(workflows)
        .forEach((workflow, head) -> {
          Entry last = Inspection.entry(new JournalEntry(1, head.lastTag(), "null"));
          WorkflowJson.parse(head.state())
              .ifPresent(it -> found.put(workflow, new Head(it, Optional.of(last))));
        });
    return found;
  }

  private List<Position> of(Head head) {
    Progress state = head.state;
    Failure bug = state.parts().bug().orElse(null);
    if (bug != null) {
      return List.of(
          new Position(Position.FUNCTION, bug.exception(), bug.message(), Optional.empty()));
    }
    List<Position> failing =
        state.failingCalls().map(it -> failing(it, head)).sorted(OLDEST_FIRST).toList();
    return failing.isEmpty() ? List.of(withoutFailure(head)) : failing;
  }

  private Position failing(Pending call, Head head) {
    Failure failure = call.failure().orElseThrow();
    boolean isParallel = !head.state.pending().equals(Optional.of(call));
    Optional<Instant> since =
        call.since()
            .filter(it -> isParallel || !Step.isLowerBound(it, head.last.stream().toList()));
    return new Position(words(call), failure.exception(), failure.message(), since);
  }

  private Position withoutFailure(Head head) {
    Progress state = head.state;
    String why = state.phase() == Phase.STUCK ? state.status().detail() : "";
    Optional<Instant> since = state.pending().flatMap(Pending::since);
    // The last entry tells when the next call has begun, unless it has only arrived during that
    // call.
    Optional<Entry> last = head.last.filter(it -> it.next().isPresent() || !isArrival(it));
    Optional<Instant> afterLast = since.or(() -> last.flatMap(Entry::endTime));
    // If that entry does not name the step, the function may have been stuck in between.
    Optional<Instant> ofStep =
        since.or(
            () -> last.filter(it -> it.next().isPresent() || isStart(it)).flatMap(Entry::endTime));
    Optional<Call> afterRepair = state.stepAfterRepair();
    return switch (ExecutionStateParser.of(state)) {
      case ExecutionState.Running _ when afterRepair.isPresent() ->
          new Position(words(afterRepair.orElseThrow()), "", why, Optional.empty());
      case ExecutionState.Queued _ -> new Position("limit withMaxRunning", "", why, afterLast);
      case ExecutionState.AwaitingPermit(String limit, _) ->
          new Position("limit " + limit, "", why, ofStep);
      case ExecutionState.AwaitingChild(String child, _) when !child.isEmpty() ->
          new Position(words(new Call(Call.Kind.CANCEL, child)), "", why, afterLast);
      case ExecutionState.BackingOff _ ->
          new Position(Position.FUNCTION, "", state.status().detail(), Optional.empty());
      case ExecutionState _ when state.pending().isPresent() ->
          new Position(words(state.pending().orElseThrow()), "", why, since);
      case ExecutionState.Stuck _ -> new Position(Position.FUNCTION, "", why, Optional.empty());
      default -> new Position(firstAttempt(state, last), "", why, ofStep);
    };
  }

  private static boolean isArrival(Entry entry) {
    return !entry.call().kind().isOfFunction() && !isStart(entry);
  }

  private static boolean isStart(Entry entry) {
    return entry.call().kind() == Call.Kind.INPUT || entry.value().is(Encoded.STRICT);
  }

  /// The first attempt of a step leaves the state as it is. The entry before the step has its name.
  private String firstAttempt(Progress state, Optional<Entry> last) {
    boolean isFirstStep = last.filter(Positions::isStart).isPresent();
    return last.flatMap(Entry::next)
        .or(() ->
            state.frontier().filter(it -> isFirstStep && it.place() == 0).flatMap(Frontier::call))
        .map(this::words)
        .orElse(isFirstStep ? "the first step" : Position.FUNCTION);
  }

  /// A wait for one child with a long name has that name only in its condition.
  private String words(Pending pending) {
    Call call = pending.toCall();
    Matcher unnamed = UNNAMED_PROMISES.matcher(call.name());
    if (call.kind() != Call.Kind.JOIN || !unnamed.matches()) {
      return words(call);
    }
    return "join "
        + pending
            .joinCondition()
            .flatMap(JoinCondition::onlyEnd)
            .filter(_ -> unnamed.group(1).equals("1"))
            .map(it -> typeIn(it.substring(it.indexOf(' ') + 1)))
            .filter(types::contains)
            .orElse("many promises");
  }

  private String words(Call call) {
    String name =
        switch (call.kind()) {
          case AWAIT, START, CANCEL -> typeIn(call.name());
          case JOIN ->
              Stream.of(call.name().split(" and | or ", -1))
                  .map(it -> types.contains(typeIn(it)) ? typeIn(it) : it)
                  .distinct()
                  .collect(joining(call.name().contains(" or ") ? " or " : " and "));
          default -> call.name();
        };
    return (call.kind() == Call.Kind.ASYNC ? "step" : Step.words(call)) + " " + name;
  }

  private static String typeIn(String workflow) {
    return workflow.split(":", 2)[0];
  }
}
