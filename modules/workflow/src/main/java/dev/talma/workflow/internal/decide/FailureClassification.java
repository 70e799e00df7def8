package dev.talma.workflow.internal.decide;

import dev.talma.AskException;
import dev.talma.ExitReason;
import dev.talma.NotAnsweredException;
import dev.talma.RequestFailedException;
import dev.talma.TargetStoppedException;
import dev.talma.durable.StoreException;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Misuse;
import java.util.concurrent.TimeoutException;

/// What an exception means for a step.
public enum FailureClassification {
  /// The attempt counts.
  FAILED,
  /// The step has no further attempts.
  LAST,
  /// The outcome is unknown, so the attempt does not count.
  UNKNOWN,
  /// The program has a bug.
  STUCK;

  public static FailureClassification of(Call.Kind kind, Throwable thrown) {
    if (!(thrown instanceof Exception) || Misuse.hasCaused(thrown)) {
      return STUCK;
    }
    return switch (kind) {
      case STEP, UNDO -> thrown instanceof WorkflowFailedException ? LAST : FAILED;
      default -> ofRequest(thrown);
    };
  }

  private static FailureClassification ofRequest(Throwable thrown) {
    return switch (thrown) {
      case RequestFailedException _, WorkflowFailedException _ -> LAST;
      case NotAnsweredException _ -> FAILED;
      case TargetStoppedException stopped when stopped.reason() instanceof ExitReason.Crashed ->
          FAILED;
      case AskException _, StoreException _, TimeoutException _ -> UNKNOWN;
      default -> STUCK;
    };
  }
}
