package dev.talma.internal;

import dev.talma.ActorType;
import dev.talma.durable.ActorId;
import dev.talma.internal.support.DeclaredState;
import java.util.Optional;

/// Refuses a save that the next start could not use, whether a store or a move takes the state there.
/// Each check also refuses a new actor, so that the mistake shows in the first test, and not at the first
/// deploy.
///
/// *Threading*: only the actor.
final class ActorSavedStateChecks {
  private ActorSavedStateChecks() {}

  static void beforeStore(ActorRuntime<?> cell, ActorType<?> type, boolean isRead, Object state) {
    requireRead(cell, isRead);
    requireDeclaredClass(cell, type, state);
  }

  static void beforeSaveInMemory(ActorRuntime<?> cell, Object state) {
    ActorResources has = cell.resources();
    boolean isWatched = cell.moveStage != HandoffUnmovableChecks.UNWATCHED;
    if (isWatched && !has.hasReadState && has.timeoutSource == null) { // a server reads it later
      requireRead(cell);
    }
    // A behaviour supplies the state that moves, unless its clean-up replaces that state.
    boolean moves = has.stateSource == null ? isWatched : has.cleanUpReason != null;
    ActorId id = cell.id();
    if (moves && id != null && (has.saved == null || has.saved.getClass() != state.getClass())) {
      Optional.ofNullable(cell.system.registry().type(id.type()))
          .ifPresent(type -> requireDeclaredClass(cell, type, state));
    }
  }

  /// Called at the end of the initialization code of an actor that can move.
  static void requireRead(ActorRuntime<?> cell) {
    ActorType<?> type = HandoffUnmovableChecks.typeOf(cell);
    if (type.state().isPresent() && !type.isDurable()) {
      requireRead(cell, cell.resources().hasReadState || cell.resources().stateSource != null);
    }
  }

  private static void requireRead(ActorRuntime<?> cell, boolean isRead) {
    if (!isRead) {
      throw refuse(
          cell,
          "its initialization code has not begun with ctx.saved. Read the state with ctx.saved before the first message and before any ctx.save, and call ctx.save after each change");
    }
  }

  private static void requireDeclaredClass(ActorRuntime<?> cell, ActorType<?> type, Object state) {
    Optional<String> mismatch = DeclaredState.mismatch(type, state);
    if (mismatch.isPresent()) {
      throw refuse(cell, mismatch.get());
    }
  }

  private static IllegalStateException refuse(ActorRuntime<?> cell, String why) {
    return HandoffUnmovableChecks.refuse(
        cell, "The next start of " + cell + " would lose its state: " + why);
  }
}
