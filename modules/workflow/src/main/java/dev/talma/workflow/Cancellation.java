package dev.talma.workflow;

/// What has become of a [cancellation][WorkflowHandle#cancel(java.time.Duration)].
public enum Cancellation {
  /// The workflow has ended as [dev.talma.workflow.WorkflowStatus.Phase#CANCELLED], after its undos.
  CANCELLED,
  /// The function has not got the cancellation yet, or its undos have not finished.
  PENDING,
  /// The workflow had ended, failed, or passed its [point of no return][Workflow#pivot] before its
  /// function got the cancellation. Or an open [child][Workflow#child] has passed its own.
  TOO_LATE,
  /// The function has caught the [WorkflowCancelledException], and has continued. A
  /// [strict][WorkflowType#strict()] workflow cannot do that.
  SWALLOWED;
}
