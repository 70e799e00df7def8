package dev.talma.internal;

import dev.talma.ActorRef;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Keeps track of one worker of `ctx.async`, so that a move can wait for it: see [HandoffDelay].
///
/// *Threading*: only the actor.
final class HandoffAsyncWork {
  private final ActorRuntime<?> cell;
  private final ActorResources has;
  private final Class<?> code;
  private final boolean isAwaited;
  private @Nullable ActorRef<?> worker;

  /// @param code the class of the work, by which a repeated poll is recognized
  HandoffAsyncWork(ActorRuntime<?> cell, Class<?> code) {
    this.cell = cell;
    this.has = cell.resources();
    this.code = code;
    // The start code runs again after a move, and begins its poll again.
    this.isAwaited =
        cell.moveStage == HandoffUnmovableChecks.RUNNING && !has.repeatsPoll(cell.latest(), code);
  }

  void onStarted(ActorRef<?> spawned) {
    worker = spawned;
    has.asyncWork++;
    if (isAwaited) {
      has.handoff().workers().add(spawned);
      HandoffDelay.opens(cell);
    }
  }

  /// Called when the actor takes the result, which is always after [#onStarted].
  void onEnded() {
    has.asyncWork--;
    ActorRef<?> ended = Objects.requireNonNull(worker);
    if (isAwaited) {
      has.handoff().workers().remove(ended);
    } else if (cell.moveStage != HandoffUnmovableChecks.UNWATCHED) {
      has.handoff().onPollEnded(ended, code);
    }
  }
}
