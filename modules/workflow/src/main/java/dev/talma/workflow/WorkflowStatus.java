package dev.talma.workflow;

import java.time.Instant;
import java.util.Optional;

/// Where a workflow stands.
///
/// @param phase the phase
/// @param detail for people: the present step or wait, or why the workflow is stuck or has failed
/// @param until when a waiting or stuck workflow goes on at the latest; otherwise empty
public record WorkflowStatus(Phase phase, String detail, Optional<Instant> until) {

  /// The phases of a workflow.
  public enum Phase {
    /// There is no workflow with this name.
    NOT_STARTED,
    /// The function or an undo runs, or waits for [room][WorkflowType#withMaxRunning].
    RUNNING,
    /// The workflow waits for a time, a message, another workflow, a permit, or the next attempt of
    /// a step.
    WAITING,
    /// The code differs from the journal, or has thrown an exception outside of a step. Or an undo,
    /// a step after the [point of no return][Workflow#pivot], or a step of a type that [keeps
    /// trying][WorkflowType#withKeepTrying] has no attempts left. Nothing more
    /// is undone. Talma tries again each minute, unless a step has left no outcome that can be
    /// stored, or [waits for
    /// help][Retry#thenWaitForHelp()].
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
