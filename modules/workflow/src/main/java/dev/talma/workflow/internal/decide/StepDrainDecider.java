package dev.talma.workflow.internal.decide;

import dev.talma.workflow.internal.model.Frontier;
import dev.talma.workflow.internal.model.RunUpdate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// Lets a step finish on its node when its workflow moves, so that it does not run twice (law 3).
public final class StepDrainDecider {
  /// How long a workflow waits after a heartbeat of such a step.
  static final Duration SILENCE = Duration.ofSeconds(10);

  /// A workflow that notices the end of its wait so late could not take heartbeats, as in an outage.
  private static final Duration LATE = Duration.ofSeconds(2);

  /// After an outage, a connection pool or a name server can keep a living node away for so long.
  public static final Duration AFTER_OUTAGE = Duration.ofSeconds(40);

  private StepDrainDecider() {}

  /// {@return the step of a slot that finishes on this node; empty if there is none}
  static Optional<Frontier.Finishing> begin(
      WorkflowState state, MachineEvent.Leaving leaving, int slot) {
    boolean isInStep =
        Optional.ofNullable(leaving.updates().get(slot)).flatMap(RunUpdate::step).isPresent();
    Optional<String> id = leaving.handoff().filter(_ -> isInStep).map(it -> it + "-" + slot);
    id.ifPresent(it -> state.emit(new MachineAction.HandOff(slot, it)));
    // Only a node without heartbeats needs the stop timeout here. All supported nodes have them.
    Duration wait = Collections.max(List.of(SILENCE, state.rules.stopTimeout()));
    return id.map(it -> new Frontier.Finishing(it, state.now().plus(wait), false));
  }

  /// {@return the second wait, when the first one is over; empty if the step has to run again} An outage
  /// may have held up the heartbeats, so this wait counts from a moment when the workflow runs.
  static Optional<Frontier.Finishing> extended(Frontier.Finishing step, Instant now) {
    Duration wait = now.isAfter(step.until().plus(LATE)) ? AFTER_OUTAGE : SILENCE;
    return step.isExtended() ? Optional.empty() : Optional.of(step.waiting(now.plus(wait), true));
  }

  /// {@return the wait after a heartbeat} It changes only every few seconds, which saves commits.
  static Frontier.Finishing renewed(Frontier.Finishing step, Instant now) {
    Instant until = now.plus(SILENCE);
    boolean isRecent =
        !step.isExtended()
            && !step.until().isAfter(until)
            && step.until().isAfter(until.minus(SILENCE.dividedBy(4)));
    return isRecent ? step : step.waiting(until, false);
  }
}
