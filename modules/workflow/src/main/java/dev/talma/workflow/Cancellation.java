package dev.talma.workflow;

import dev.talma.workflow.WorkflowStatus.Phase;
import java.util.List;

/// What has become of a [cancellation][WorkflowHandle#cancel(java.time.Duration)].
public enum Cancellation {
  /// The workflow has ended as [Phase#CANCELLED], after its undos.
  CANCELLED,
  /// The function has not got the cancellation yet, or its undos have not finished.
  PENDING,
  /// The workflow had ended, failed, or passed its [point of no return][Workflow#pivot] before its
  /// function got the cancellation. Or an open [child][Workflow#child] has passed its own.
  TOO_LATE,
  /// The function has caught the [WorkflowCancelledException], and has gone on.
  SWALLOWED;

  /// {@return what has become of the cancellation of a workflow}
  static Cancellation of(Phase phase, List<Entry> journal) {
    if (phase == Phase.CANCELLED) {
      return CANCELLED;
    }
    if (journal.stream().anyMatch(entry -> entry.value().is(Encoded.TOO_LATE))) {
      return TOO_LATE;
    }
    Cancellation known = PENDING;
    for (Entry entry : journal) {
      if (entry.call().equals(Call.ending(Phase.CANCELLED))) {
        return phase.isEnded() ? TOO_LATE : PENDING;
      }
      if (entry.value().is(Encoded.CANCELLED) && entry.call().kind().isOfFunction()) {
        known = SWALLOWED;
      } else if (known == PENDING
          && (entry.call().kind() == Call.Kind.THROW || entry.value().is(Encoded.PIVOT))) {
        known = TOO_LATE;
      }
    }
    return known == PENDING && phase.isEnded() ? TOO_LATE : known;
  }
}
