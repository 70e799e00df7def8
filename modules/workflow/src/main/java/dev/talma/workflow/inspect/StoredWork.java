package dev.talma.workflow.inspect;

import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.internal.limit.LimitActor;
import dev.talma.workflow.internal.limit.Permits;
import dev.talma.workflow.internal.model.ExecutionStateParser;
import dev.talma.workflow.internal.model.Progress;
import java.util.Optional;

/// Tells the testkit what the stored state of a workflow or a limit means. No actor starts, because
/// that would hide work that nothing continues.
public final class StoredWork {
  // Labels. The compiler copies these constants, so the testkit can use them without this module.
  public static final String RUNNING = "RUNNING";
  public static final String WAITING = "WAITING";
  public static final String LIMIT = LimitActor.LABEL;

  private StoredWork() {}

  /// {@return the status in the state of a workflow; empty for any other state}
  ///
  /// @param state a state, as the translator of its type has read it
  public static Optional<WorkflowStatus> status(Object state) {
    return state instanceof Progress progress ? Optional.of(progress.status()) : Optional.empty();
  }

  /// {@return whether a state is that of a limit for which workflows wait}
  ///
  /// @param state a state, as the translator of its type has read it
  public static boolean hasBacklog(Object state) {
    return state instanceof Permits.State limit
        && (limit.waiting() > 0 || limit.holders().stream().anyMatch(Permits.Holder::isOffer));
  }

  /// {@return whether a workflow with this status waits for the permit of a limit}
  ///
  /// @param status the status
  public static boolean awaitsPermit(WorkflowStatus status) {
    return ExecutionStateParser.awaitsPermit(status);
  }
}
