package dev.talma.workflow;

/// The outcome of a [cancellation][WorkflowHandle#cancel(java.time.Duration)].
public enum Cancellation {
  /// The workflow has ended as [dev.talma.workflow.WorkflowStatus.Phase#CANCELLED], after its undos.
  CANCELLED,
  /// The cancellation has not reached the function yet, as during a running step, or the undos have
  /// not finished. Repeat the call to wait longer.
  PENDING,
  /// The workflow had ended, failed, or passed its [point of no return][Workflow#pivot] before its
  /// function got the cancellation.
  TOO_LATE,
  /// The function has caught the [WorkflowCancelledException], and has continued. Only a
  /// workflow that an earlier release of Talma has run can have done that.
  SWALLOWED;
}
