package dev.talma.workflow.internal.decide;

import dev.talma.workflow.internal.model.Frontier;
import dev.talma.workflow.internal.model.RunNews;
import java.util.Optional;

/// Lets a step finish on its node when its workflow moves, so that it does not run twice (law 3).
final class Handoffs {
  private Handoffs() {}

  /// {@return the step of a slot that finishes on this node; empty if there is none}
  static Optional<Frontier.Finishing> begin(WorkflowState state, Event.Leaving leaving, int slot) {
    boolean isInStep =
        Optional.ofNullable(leaving.news().get(slot)).flatMap(RunNews::step).isPresent();
    Optional<String> id = leaving.handoff().filter(_ -> isInStep).map(it -> it + "-" + slot);
    id.ifPresent(it -> state.emit(new Action.HandOff(slot, it)));
    return id.map(
        it -> new Frontier.Finishing(it, state.now().plus(state.rules.stopTimeout()), false));
  }
}
