package dev.talma.workflow.internal.model;

import dev.talma.workflow.WorkflowStatus;
import java.util.List;

/// The end of a status that names the calls whose undos are pending. No decision depends on it.
///
/// @param text empty if there are no such calls
public record PendingUndoStatusText(String text) {
  private static final String PREFIX =
      "; compensation is pending until flow.compensate(), a pivot or the return for ";

  public static PendingUndoStatusText of(List<Call> calls) {
    return new PendingUndoStatusText(calls.isEmpty() ? "" : PREFIX + Call.inWords(calls));
  }

  /// {@return the suffix of a stored status}
  public static PendingUndoStatusText in(WorkflowStatus status) {
    int begin = status.phase().isEnded() ? -1 : status.detail().lastIndexOf(PREFIX);
    return new PendingUndoStatusText(begin < 0 ? "" : status.detail().substring(begin));
  }

  /// {@return a stored state whose status has no suffix}
  public static Progress removeFrom(Progress stored) {
    WorkflowStatus status = stored.status();
    int length = status.detail().length() - in(status).text.length();
    return stored.with(
        new WorkflowStatus(status.phase(), status.detail().substring(0, length), status.until()));
  }

  public WorkflowStatus addTo(WorkflowStatus status) {
    return text.isEmpty() || status.detail().isEmpty() || status.phase().isEnded()
        ? status
        : new WorkflowStatus(status.phase(), status.detail() + text, status.until());
  }

  /// {@return the state to store} Nodes compare the text of a running workflow, so it gets no note.
  public Progress addTo(Progress state) {
    return text.isEmpty() || state.phase() == WorkflowStatus.Phase.RUNNING
        ? state
        : state.with(addTo(state.status()));
  }
}
