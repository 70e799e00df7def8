package dev.talma.internal.named;

import dev.talma.ActorType;
import dev.talma.durable.ActorId;
import dev.talma.internal.ActorRuntime;
import dev.talma.internal.observe.RuntimeLog;
import dev.talma.plumbing.LogOnce;
import java.util.Optional;

/// Warns of loops and handlers in memory that lose their state when they move. The warning appears
/// once for each type. Only the receiver of the actor may call the methods.
public final class StateLossWarnings {
  private final NamedActorRegistry actors;
  private final LogOnce unsaved = new LogOnce();

  StateLossWarnings(NamedActorRegistry actors) {
    this.actors = actors;
  }

  /// Called when an actor leaves without a state. An actor that has crashed has lost its state for
  /// another reason.
  public void leaves(ActorRuntime<?> cell) {
    if (cell.hasServedProgram() && !cell.hasCrashed()) {
      typeOf(cell)
          .filter(StateLossWarnings::mayHaveState)
          .filter(type -> unsaved.isFirst(type.name()))
          .ifPresent(_ -> RuntimeLog.logMoveWithoutState(cell));
    }
  }

  /// An actor that always runs, such as that of a projection, usually gets its state from elsewhere.
  private static boolean mayHaveState(ActorType<?> type) {
    return !type.isDurable()
        && !type.hasConstantInitialState()
        && (type.state().isPresent() || type.alwaysRunning().isEmpty());
  }

  private Optional<ActorType<?>> typeOf(ActorRuntime<?> cell) {
    return actors.nameOf(cell).map(ActorId::type).map(actors::type);
  }
}
