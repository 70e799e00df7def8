package dev.talma.workflow.internal.model;

import dev.talma.codec.KnownAs;
import dev.talma.plumbing.Pauses;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The stored state of a workflow.
///
/// @param id see `Workflow.id()`
/// @param trace the trace in which the workflow was started
/// @param status the text of an [ExecutionState]. Only [ExecutionStateParser] looks into its detail
/// @param isCancelled whether a caller or the deadline has cancelled the workflow
/// @param recipients the actors that have not been told of the end yet
/// @param frontier what is known of the next call; it may be outdated
/// @param extras read them with [#parts()]
/// @param ended when the workflow has ended, if its retention counts from this time
/// @param tied read it with [#tiedUndos()]
/// @param starters read them with [#ties()]
/// @param remains a part of the [#end()]
/// @param callers empty before the first signal
@KnownAs("dev.talma.workflow.Progress")
public record Progress(
    String id,
    Map<String, String> trace,
    WorkflowStatus status,
    Optional<Pending> pending,
    boolean isCancelled,
    Restarts restarts,
    List<Recipient> recipients,
    Optional<Encoded> result,
    Optional<Frontier> frontier,
    Optional<Extras> extras,
    Optional<Instant> ended,
    Optional<String> tied,
    Optional<Ties> starters,
    Optional<Remains> remains,
    Optional<SignalCallers> callers) {

  public static final Progress NONE = of("", Map.of(), new ExecutionState.NotStarted());

  /// Counts the runs that were cut off without progress: a step may kill its process.
  ///
  /// @param size the size of the journal at these runs
  public record Restarts(int count, long size) {
    public static final Restarts NONE = new Restarts(0, 0);
    private static final int WITHOUT_DELAY = 3;
    private static final int MAX_SECONDS = 256;

    public Restarts next(long presentSize) {
      return new Restarts(presentSize == size ? count + 1 : 1, presentSize);
    }

    /// {@return the wait before the next run: 2 s before the fourth, and at most 256 s}
    public Duration delay() {
      return count <= WITHOUT_DELAY
          ? Duration.ZERO
          : Duration.ofSeconds(Pauses.doubled(1, count - WITHOUT_DELAY, MAX_SECONDS));
    }
  }

  public static Progress of(String id, Map<String, String> trace, ExecutionState executionState) {
    return new Progress(
        id,
        trace,
        executionState.status(),
        Optional.empty(),
        false,
        Restarts.NONE,
        List.of(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  public Extras parts() {
    return extras.orElse(Extras.NONE);
  }

  /// {@return a stored state, with the status of its function in place of the one that callers see}
  public Progress ofFunction() {
    return parts().own().map(own -> with(own).with(parts().withOwn(Optional.empty()))).orElse(this);
  }

  public Phase phase() {
    return status.phase();
  }

  /// Whether the workflow was started, and has not ended.
  public boolean isOpen() {
    return phase() != Phase.NOT_STARTED && !phase().isEnded();
  }

  /// Whether the function's own code has made the workflow stuck, and no call has failed. That
  /// still holds after an operator's retry, until the function has come further.
  public boolean isStuckInFunction() {
    return (phase() == Phase.STUCK || (phase() == Phase.RUNNING && status().detail().isEmpty()))
        && parts().bug().isPresent()
        && pending.flatMap(Pending::failure).isEmpty();
  }

  /// Whether an operator has retried such a workflow, and its function has stored nothing since. An
  /// automatic try keeps the phase `STUCK`.
  public boolean isRetriedInFunction() {
    return isStuckInFunction() && phase() != Phase.STUCK;
  }

  /// {@return the step with which a repaired function has continued, during its first attempt} Only the
  /// status names that step. The store does not know when it began: the workflow was stuck after its
  /// last call.
  public Optional<Call> stepAfterRepair() {
    return frontier
        .flatMap(Frontier::call)
        .filter(
            it -> new ExecutionState.Running(Optional.of(it)).status().equals(ofFunction().status));
  }

  /// {@return the calls at which the workflow was abandoned or forked}
  public List<Pending> abandonedCalls() {
    return parts()
        .abandoned()
        .filter(it -> phase() == Phase.ABANDONED && it.id().equals(id))
        .map(Extras.Abandoned::calls)
        .orElse(List.of());
  }

  /// Whether the state says that the call after so many calls has not begun.
  public boolean saysNotBegun(long calls) {
    return frontier
        .filter(it -> it.place() == calls && it.next() == Frontier.Next.NOT_BEGUN)
        .isPresent();
  }

  /// {@return the stored frontier at a place, or the implied one}
  ///
  /// @param place the number of the function's calls in the journal
  public Frontier frontierAt(long place) {
    return frontier
        .filter(stored -> stored.place() == place)
        .orElseGet(() -> Frontier.implied(place, phase() == Phase.STUCK));
  }

  /// {@return this state, with the frontier that an entry has stored, unless the state has its own}
  ///
  /// @param place as for [#frontierAt]
  /// @param step see [Entry#next()]
  public Progress knowing(long place, Optional<Call> step) {
    return step.isPresent() && isOpen() && frontier.filter(it -> it.place() == place).isEmpty()
        ? with(Frontier.implied(place, false).reached(step))
        : this;
  }

  /// {@return the cancellations of a cancelled workflow}
  ///
  /// @param place as for [#frontierAt]
  public Cancels cancels(boolean isOverdue, long place) {
    return parts()
        .cancels()
        .orElseGet(() -> Cancels.NONE.and(isOverdue, 0))
        .forced(frontierAt(place).isCancelledStuck());
  }

  /// {@return the call after so many calls, if it has waited or may have begun}
  public Optional<Call> openCall(long place) {
    return pending.map(Pending::toCall).or(() -> frontierAt(place).call());
  }

  /// {@return the open calls whose last attempt has failed}
  public Stream<Pending> failingCalls() {
    return failingCalls(parts().branches());
  }

  private Stream<Pending> failingCalls(Map<String, Branch.Stored> branches) {
    return Stream.concat(pending.stream(), branches.values().stream().map(Branch.Stored::pending))
        .filter(it -> it.failure().isPresent());
  }

  /// {@return the exceptions that keep the workflow from going on}
  public Stream<Failure> failures() {
    return Stream.concat(
        parts().bug().stream(),
        failingCalls(StepFailureCompactor.restore(parts().branches()))
            .flatMap(it -> it.failure().stream()));
  }

  public End end() {
    return new End(status, result, remains);
  }

  public Progress with(WorkflowStatus value) {
    return copy(next -> next.status = value);
  }

  public Progress with(Restarts value) {
    return copy(next -> next.restarts = value);
  }

  public Progress with(List<Recipient> value) {
    return copy(next -> next.recipients = value);
  }

  public Progress with(Frontier value) {
    return copy(next -> next.frontier = Optional.of(value));
  }

  public Progress withPending(Optional<Pending> value) {
    return copy(next -> next.pending = value);
  }

  public Progress with(Extras value) {
    return copy(next -> next.extras = Optional.of(value).filter(it -> !it.equals(Extras.NONE)));
  }

  public Ties ties() {
    return starters.orElse(Ties.NONE);
  }

  public Progress with(Ties value) {
    return copy(next -> next.starters = Optional.of(value).filter(it -> !it.equals(Ties.NONE)));
  }

  public Progress with(SignalCallers value) {
    return copy(next -> next.callers = Optional.of(value));
  }

  public Progress cancelled() {
    return copy(next -> next.isCancelled = true);
  }

  /// {@return the state of the ended workflow} It keeps only what a caller or a rerun needs.
  ///
  /// @param time see [#ended()]
  public Progress endedAs(End end, Instant time) {
    return new Progress(
            id,
            Map.of(),
            end.status(),
            Optional.empty(),
            isCancelled,
            Restarts.NONE,
            recipients,
            end.result(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(time),
            tied,
            starters,
            end.remains(),
            callers)
        .with(Extras.NONE.withPublished(parts().published()).withLineage(parts().lineage()));
  }

  /// {@return the calls that have had a tied undo, by their numbers} The journal does not say that.
  public BitSet tiedUndos() {
    return tied.map(it -> BitSet.valueOf(Base64.getDecoder().decode(it))).orElseGet(BitSet::new);
  }

  /// {@return this state, with further calls that have a tied undo}
  public Progress withTiedUndos(List<Integer> calls) {
    BitSet all = tiedUndos();
    calls.forEach(all::set);
    Optional<String> text = Optional.of(Base64.getEncoder().encodeToString(all.toByteArray()));
    return copy(next -> next.tied = text);
  }

  private Progress copy(Consumer<Copy> change) {
    var next = new Copy();
    change.accept(next);
    return new Progress(
        id,
        trace,
        next.status,
        next.pending,
        next.isCancelled,
        next.restarts,
        next.recipients,
        result,
        next.frontier,
        next.extras,
        ended,
        next.tied,
        next.starters,
        remains,
        next.callers);
  }

  /// The components that a copy can change.
  private final class Copy {
    WorkflowStatus status = status();
    Optional<Pending> pending = pending();
    boolean isCancelled = isCancelled();
    Restarts restarts = restarts();
    List<Recipient> recipients = recipients();
    Optional<Frontier> frontier = frontier();
    Optional<Extras> extras = extras();
    Optional<String> tied = tied();
    Optional<Ties> starters = starters();
    Optional<SignalCallers> callers = callers();
  }
}
