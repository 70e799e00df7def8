package dev.talma.internal;

import dev.talma.ActorType;
import dev.talma.durable.ActorId;
import dev.talma.plumbing.HiddenOptions;
import java.util.Optional;
import java.util.function.Consumer;

/// Configures a named actor according to its type, before the actor runs: installs its
/// [EffectGate], enables the [HandoffUnmovableChecks], and starts its idle timeout. For a durable
/// actor, this also begins the load of its data.
///
/// @param state the saved state of the former actor, if a move has brought one
public record NamedActorInitializer(ActorType<?> type, String name, Optional<Object> state)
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
    if (lease != null || HiddenOptions.get().hasTrialMoves(type)) {
      ((ActorRuntime<?>) child).moveStage = HandoffUnmovableChecks.STARTING;
    }
    if (HiddenOptions.get().hasTrialMoves(type)) {
      child.resources().trial = new HandoffSimulatorForTests.Trial();
    }
    type.idleTimeout()
        .filter(_ -> !type.alwaysRunning().contains(name))
        .ifPresent(limit -> NamedActorPassivation.begin(child, limit, state.isPresent()));
  }
}
