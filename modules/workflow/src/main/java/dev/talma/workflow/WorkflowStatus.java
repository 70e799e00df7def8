package dev.talma.workflow;

import java.time.Instant;
import java.util.Optional;

/// The current phase of a workflow, and what the workflow is doing or waiting for.
///
/// @param phase the phase
/// @param detail a text for people, which programs should not parse: the current step or wait, or
///   why the workflow is stuck or has failed
/// @param until when a waiting or stuck workflow continues at the latest; otherwise empty
public record WorkflowStatus(Phase phase, String detail, Optional<Instant> until) {

  /// The phases of a workflow.
  public enum Phase {
    /// There is no workflow with this name.
    NOT_STARTED,
    /// The function or an undo runs, or the workflow is queued because its node [runs too many
    /// workflows][WorkflowType#withMaxRunning].
    RUNNING,
    /// The workflow waits for a time, a message, another workflow, a permit, or the next attempt of
    /// a step.
    WAITING,
    /// The workflow cannot continue until a cause, such as an outage or a bug, is gone. It keeps
    /// its progress meanwhile. Typically, a step or an undo has used up its attempts, the function
    /// has thrown an unexpected exception, or its calls differ from the journal.
    ///
    /// Talma tries again about each minute, with two exceptions. A step that [waits for
    /// an operator][Retry#thenWaitForHelp()] needs [WorkflowHandle#retry()]. A step whose outcome
    /// cannot be stored needs that call, or a restart of the application.
    STUCK,
    /// The function has returned its result.
    DONE,
    /// The function has thrown a [WorkflowFailedException], and the undos have run.
    FAILED,
    /// The function has thrown a [WorkflowCancelledException], and the undos have run.
    CANCELLED,
    /// The workflow was [abandoned][WorkflowHandle#abandon()].
    ABANDONED;

    /// {@return whether a workflow in this phase has ended}
    public boolean isEnded() {
      return this == DONE || this == FAILED || this == CANCELLED || this == ABANDONED;
    }
  }

  /// {@return the phase and the detail}
  @Override
  public String toString() {
    return detail.isEmpty() ? phase.name() : phase + ": " + detail;
  }
}
