package dev.talma.workflow.internal.model;

import dev.talma.workflow.WorkflowStatus;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the [ExecutionState] from a stored state of any version. These states have a status for
/// people, so this is the only class that takes a decision from such a text.
public final class ExecutionStateParser {
  private static final Pattern BACKING_OFF = Pattern.compile("the next run, after (\\d{1,9}) .*");
  private static final Pattern PERMIT =
      Pattern.compile("a permit of the limit \"(.*?)\" for (.*)", Pattern.DOTALL);

  private ExecutionStateParser() {}

  /// {@return the execution state of the function}
  public static ExecutionState of(Progress stored) {
    Progress own = stored.ofFunction();
    WorkflowStatus status = own.status();
    return switch (status.phase()) {
      case NOT_STARTED -> new ExecutionState.NotStarted();
      case RUNNING ->
          status.equals(new ExecutionState.Queued().status())
              ? new ExecutionState.Queued()
              : running(status, own.frontier().flatMap(Frontier::finishing));
      case WAITING ->
          pauseWithoutCall(status)
              .or(() -> own.pending().map(call -> waiting(call, status)))
              .orElseGet(() ->
                  new ExecutionState.AwaitingChild(own.parts().child().orElse(""), status.until()));
      case STUCK -> new ExecutionState.Stuck(status.detail(), status.until());
      case DONE, FAILED, CANCELLED, ABANDONED -> new ExecutionState.Ended(status);
    };
  }

  /// {@return the execution state of a parallel step}
  public static ExecutionState of(Branch.Stored step) {
    WorkflowStatus pause = step.pause().orElse(null);
    if (pause == null) {
      return new ExecutionState.Running(Optional.of(step.pending().toCall()));
    }
    return switch (pause.phase()) {
      case STUCK -> new ExecutionState.Stuck(pause.detail(), pause.until());
      case WAITING -> pauseWithoutCall(pause).orElseGet(() -> waiting(step.pending(), pause));
      default -> running(pause, step.finishing());
    };
  }

  /// {@return whether a status says that the function or a parallel step waits for a permit}
  public static boolean awaitsPermit(WorkflowStatus shown) {
    return pauseWithoutCall(shown)
        .filter(ExecutionState.AwaitingPermit.class::isInstance)
        .isPresent();
  }

  private static ExecutionState waiting(Pending call, WorkflowStatus status) {
    return status.until().isPresent()
            && status.detail().startsWith(ExecutionState.AwaitingLane.PREFIX)
        ? new ExecutionState.AwaitingLane(call, status.until().get())
        : new ExecutionState.Waiting(call);
  }

  private static ExecutionState running(
      WorkflowStatus status, Optional<Frontier.Finishing> elsewhere) {
    return elsewhere.isPresent()
        ? new ExecutionState.Finishing(status.detail().replaceFirst("^the ", ""))
        : new ExecutionState.Running();
  }

  private static Optional<ExecutionState> pauseWithoutCall(WorkflowStatus status) {
    Matcher permit = PERMIT.matcher(status.detail());
    if (permit.matches()) {
      return Optional.of(new ExecutionState.AwaitingPermit(permit.group(1), permit.group(2)));
    }
    Matcher runs = BACKING_OFF.matcher(status.detail());
    return status
        .until()
        .filter(_ -> runs.matches())
        .map(next -> new ExecutionState.BackingOff(Integer.parseInt(runs.group(1)), next));
  }
}
