package dev.talma.workflow;

/// A workflow has rejected a [message][WorkflowHandle#deliver], and has stored nothing of it.
public final class NotDeliveredException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  /// Why a workflow rejects a message.
  public enum Reason {
    /// There is no such workflow. Its start may be on its way, or the retention has deleted it.
    NOT_STARTED,

    /// The workflow has ended, or has [closed its inbox][Workflow#tryCloseInbox()].
    TOO_LATE,

    /// The journal has reached [its limit][WorkflowType#withMaxEntries].
    JOURNAL_FULL
  }

  /// Why the message was rejected.
  private final Reason reason;

  NotDeliveredException(Reason reason, String message) {
    super(message);
    this.reason = reason;
  }

  /// {@return why the message was rejected}
  public Reason reason() {
    return reason;
  }
}
