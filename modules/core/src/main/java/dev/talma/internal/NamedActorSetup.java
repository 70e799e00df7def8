package dev.talma.internal;

import dev.talma.ActorType;
import dev.talma.durable.ActorId;
import java.util.Optional;
import java.util.function.Consumer;

/// Gives a named actor what its type asks for, before the actor runs: its gate, the checks for moves,
/// and its idle timeout.
///
/// @param state the state that a move has brought
public record NamedActorSetup(ActorType<?> type, String name, Optional<Object> state)
    implements Consumer<ActorCell<?>> {
  @Override
  public void accept(ActorCell<?> child) {
    ClusterLeaseGate lease =
        child
            .system
            .extension()
            .map(node -> new ClusterLeaseGate(node, node.named(new ActorId(type.name(), name))))
            .orElse(null);
    if (type.isDurable()) {
      child.gate = child.system.storage(type).load((ActorRuntime<?>) child, type, name, lease);
    } else {
      child.gate = lease;
      state.ifPresent(left -> child.resources().begin(left));
    }
    if (lease != null || type.hasTrialMoves()) {
      ((ActorRuntime<?>) child).moveStage = HandoffLossChecks.STARTING;
    }
    if (type.hasTrialMoves()) {
      child.resources().isOnTrial = true;
    }
    type.idleTimeout()
        .filter(_ -> !type.alwaysRunning().contains(name))
        .ifPresent(limit -> NamedActorPassivation.begin(child, limit, state.isPresent()));
  }
}
