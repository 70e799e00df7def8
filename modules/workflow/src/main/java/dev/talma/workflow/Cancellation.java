package dev.talma.workflow;

/// The outcome of a [cancellation][WorkflowHandle#cancel(java.time.Duration)].
public enum Cancellation {
  /// The workflow has ended as [dev.talma.workflow.WorkflowStatus.Phase#CANCELLED], after its undos.
  CANCELLED,
  /// The cancellation has not reached the function yet, as during a running step, or the undos have
  /// not finished. Repeat the call to wait longer.
  PENDING,
  /// The workflow had ended, failed, or passed its [point of no return][Workflow#pivot] before its
  /// function got the cancellation. A workflow that is not strict also gives this answer while an
  /// open [child][Workflow#child] is past its own point of no return.
  TOO_LATE,
  /// The function has caught the [WorkflowCancelledException], and has continued. A
  /// [strict][WorkflowType#strict()] workflow cannot do that.
  SWALLOWED;
}
