package dev.talma.workflow.internal.model;

import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.time.Instant;
import java.util.Optional;

/// What the function of a workflow, or one of its parallel steps, is doing. Decisions look at this
/// value. The [WorkflowStatus] is made from it, and [ExecutionStateParser] reads a stored one back.
public sealed interface ExecutionState {
  record NotStarted() implements ExecutionState {}

  /// Code runs, or is due.
  record Running(Optional<Call> step) implements ExecutionState {
    public Running() {
      this(Optional.empty());
    }
  }

  /// The function waits for room on its node.
  record Queued() implements ExecutionState {}

  /// So many runs were cut off without progress that the next one waits.
  record BackingOff(int runs, Instant next) implements ExecutionState {}

  /// A ticket waits in the wait queue of a limit.
  ///
  /// @param subject the words for a step, or for the whole workflow
  record AwaitingPermit(String limit, String subject) implements ExecutionState {}

  /// A call waits for a time, an arrival, or its next attempt.
  record Waiting(Pending call) implements ExecutionState {}

  /// The next attempt of a call is due, and waits for its retry lane.
  ///
  /// @param askAgain when the wait is over, unless it has started again
  record AwaitingLane(Pending call, Instant askAgain) implements ExecutionState {
    static final String PREFIX = "a retry lane for ";
  }

  /// The undos wait for the end of a cancelled child.
  ///
  /// @param askAgain present if the child has not answered
  record AwaitingChild(String child, Optional<Instant> askAgain) implements ExecutionState {}

  /// A step still runs on the node from which the workflow has moved.
  ///
  /// @param step the words for that step
  record Finishing(String step) implements ExecutionState {}

  /// An operator or a deploy has to help. It stays so during each try, until there is progress.
  ///
  /// @param nextTry empty if only an operator can cause it
  record Stuck(String why, Optional<Instant> nextTry) implements ExecutionState {}

  record Ended(WorkflowStatus end) implements ExecutionState {}

  /// {@return the execution state during a pause of a call}
  ///
  /// @param needsHelp whether the call has no attempts left, and must not fail
  static ExecutionState of(Pending call, boolean needsHelp) {
    if (!needsHelp) {
      return new Waiting(call);
    }
    String verb = call.waitsForHelp() ? " waits for help: " : " keeps failing: ";
    return new Stuck("the " + call.toCall() + verb + call.failure().orElseThrow(), call.until());
  }

  default Phase phase() {
    return switch (this) {
      case NotStarted _ -> Phase.NOT_STARTED;
      case Running _, Queued _, Finishing _ -> Phase.RUNNING;
      case BackingOff _, AwaitingPermit _, Waiting _, AwaitingLane _, AwaitingChild _ ->
          Phase.WAITING;
      case Stuck _ -> Phase.STUCK;
      case Ended(WorkflowStatus end) -> end.phase();
    };
  }

  /// {@return when a pause ends by itself}
  default Optional<Instant> until() {
    return switch (this) {
      case BackingOff(_, Instant next) -> Optional.of(next);
      case Waiting(Pending call) -> call.until();
      case AwaitingLane(_, Instant askAgain) -> Optional.of(askAgain);
      case AwaitingChild(_, Optional<Instant> askAgain) -> askAgain;
      case Stuck(_, Optional<Instant> nextTry) -> nextTry;
      case NotStarted _, Running _, Queued _, AwaitingPermit _, Finishing _, Ended _ ->
          Optional.empty();
    };
  }

  /// {@return the status that is stored and shown} [ExecutionStateParser] reads the execution state
  /// from some of these stored texts, so they must stay.
  default WorkflowStatus status() {
    String detail =
        switch (this) {
          case NotStarted _ -> "";
          case Running(Optional<Call> step) -> step.map(it -> "the " + it).orElse("");
          case Queued _ -> "queued by withMaxRunning";
          case BackingOff(int runs, _) -> "the next run, after " + runs + " runs without progress";
          case AwaitingPermit(String limit, String subject) ->
              "a permit of the limit \"" + limit + "\" for " + subject;
          case Waiting(Pending call) ->
              call.failure()
                  .map(why -> "the next attempt of the " + call.toCall() + ", after " + why)
                  .orElseGet(() -> "the " + call.toCall());
          case AwaitingLane(Pending call, _) ->
              AwaitingLane.PREFIX + new Waiting(call).status().detail();
          case AwaitingChild(String child, _) -> "the " + new Call(Call.Kind.CANCEL, child);
          case Finishing(String step) -> "the " + step;
          case Stuck(String why, _) -> why;
          case Ended(WorkflowStatus end) -> end.detail();
        };
    return new WorkflowStatus(phase(), detail, until());
  }
}
