package dev.talma.workflow;

import dev.talma.workflow.WorkflowStatus.Phase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The stored state of a workflow.
///
/// @param id see [Workflow#id()]
/// @param trace the trace in which the workflow was started
/// @param isCancelled whether a caller or the deadline has cancelled the workflow
/// @param recipients the actors that have not been told of the end yet
/// @param frontier what is known of the next call; it may be outdated
/// @param extras only [WorkflowState] reads and writes this component
record Progress(
    String id,
    Map<String, String> trace,
    WorkflowStatus status,
    Optional<Pending> pending,
    boolean isCancelled,
    Restarts restarts,
    List<Recipient> recipients,
    Optional<Encoded> result,
    Optional<Frontier> frontier,
    Optional<Extras> extras) {
  Progress(
      String id,
      Map<String, String> trace,
      WorkflowStatus status,
      Optional<Pending> pending,
      boolean isCancelled,
      Restarts restarts,
      List<Recipient> recipients,
      Optional<Encoded> result,
      Optional<Frontier> frontier) {
    this(
        id,
        trace,
        status,
        pending,
        isCancelled,
        restarts,
        recipients,
        result,
        frontier,
        Optional.empty());
  }

  static final WorkflowStatus QUEUED = WorkflowStatus.of(Phase.RUNNING, "queued by withMaxRunning");

  static final String BACKING_OFF = "the next run, after ";

  static final Progress NONE = of("", Map.of(), Phase.NOT_STARTED);

  /// Counts the runs that were cut off without progress: a step may kill its process.
  ///
  /// @param size the size of the journal at these runs
  record Restarts(int count, long size) {
    static final Restarts NONE = new Restarts(0, 0);
    private static final int WITHOUT_DELAY = 3;
    private static final int MOST_DOUBLINGS = 8;

    Restarts next(long presentSize) {
      return new Restarts(presentSize == size ? count + 1 : 1, presentSize);
    }

    /// {@return the wait before the next run: 2 s before the fourth, and at most 256 s}
    Duration delay() {
      return count <= WITHOUT_DELAY
          ? Duration.ZERO
          : Duration.ofSeconds(1L << Math.min(count - WITHOUT_DELAY, MOST_DOUBLINGS));
    }
  }

  static Progress of(String id, Map<String, String> trace, Phase phase) {
    WorkflowStatus status = WorkflowStatus.of(phase, "");
    return new Progress(
        id,
        trace,
        status,
        Optional.empty(),
        false,
        Restarts.NONE,
        List.of(),
        Optional.empty(),
        Optional.empty());
  }

  Phase phase() {
    return status.phase();
  }

  /// Whether the workflow was started, and has not ended.
  boolean isOpen() {
    return phase() != Phase.NOT_STARTED && !phase().isEnded();
  }

  /// Whether the workflow pauses after too many [Restarts].
  boolean isBackingOff() {
    return phase() == Phase.WAITING && status.detail().startsWith(BACKING_OFF);
  }

  boolean isQueued() {
    return status.equals(QUEUED);
  }

  /// Whether the state says that the call after so many calls has not begun.
  boolean saysNotBegun(long calls) {
    return frontier
        .filter(it -> it.place() == calls && it.next() == Frontier.Next.NOT_BEGUN)
        .isPresent();
  }

  /// @param place the number of the function's calls in the journal
  Frontier frontierAt(long place) {
    return frontier
        .filter(stored -> stored.place() == place)
        .orElseGet(() -> Frontier.implied(place, phase() == Phase.STUCK));
  }

  /// {@return the cancellations of a cancelled workflow}
  ///
  /// @param place as for [#frontierAt]
  Cancels cancels(Extras others, boolean isOverdue, long place) {
    return others
        .cancels()
        .orElseGet(() -> Cancels.NONE.and(isOverdue, 0))
        .forced(frontierAt(place).isCancelledStuck());
  }

  /// {@return the call after so many calls, if it has waited or may have begun}
  Optional<Call> openCall(long place) {
    return pending.map(Pending::toCall).or(() -> frontierAt(place).call());
  }

  End end() {
    return new End(status, result);
  }

  Progress with(WorkflowStatus value) {
    return new Progress(
        id, trace, value, pending, isCancelled, restarts, recipients, result, frontier);
  }

  Progress with(Restarts value) {
    return new Progress(
        id, trace, status, pending, isCancelled, value, recipients, result, frontier);
  }

  Progress with(List<Recipient> value) {
    return new Progress(id, trace, status, pending, isCancelled, restarts, value, result, frontier);
  }

  Progress with(Frontier value) {
    return new Progress(
        id, trace, status, pending, isCancelled, restarts, recipients, result, Optional.of(value));
  }

  Progress withPending(Optional<Pending> value) {
    return new Progress(
        id, trace, status, value, isCancelled, restarts, recipients, result, frontier);
  }

  Progress with(Extras value) {
    return new Progress(
        id,
        trace,
        status,
        pending,
        isCancelled,
        restarts,
        recipients,
        result,
        frontier,
        Optional.of(value).filter(it -> !it.equals(Extras.NONE)));
  }

  Progress cancelled() {
    return new Progress(id, trace, status, pending, true, restarts, recipients, result, frontier);
  }

  Progress ended(End end) {
    return new Progress(
        id,
        Map.of(),
        end.status(),
        Optional.empty(),
        isCancelled,
        Restarts.NONE,
        recipients,
        end.result(),
        Optional.empty());
  }
}
