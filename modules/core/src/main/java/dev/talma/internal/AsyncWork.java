package dev.talma.internal;

import dev.talma.ActorRef;
import dev.talma.TaskResult;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/// Keeps track of the workers of `ctx.async`, so that a move can wait for them: see [AskWait].
///
/// *Threading*: only the actor.
final class AsyncWork {
  private AsyncWork() {}

  /// {@return the new worker}
  ///
  /// @param code the class of the work, by which a repeated poll is recognized
  /// @param spawn starts the worker, with the function that makes a message of its result
  static <R, M> ActorRef<?> start(
      ActorRuntime<M> cell,
      Class<?> code,
      Function<? super TaskResult<R>, ? extends M> onEnd,
      Function<Function<TaskResult<R>, M>, ActorRef<?>> spawn) {
    ActorResources has = cell.resources();
    // The start code runs again after a move, and begins its poll again.
    boolean isAwaited =
        cell.moveStage == MoveChecks.RUNNING && !has.repeatsPoll(cell.latest(), code);
    var started = new AtomicReference<ActorRef<?>>();
    ActorRef<?> worker =
        spawn.apply(
            result -> {
              has.asyncWork--;
              ActorRef<?> ended = Objects.requireNonNull(started.get());
              if (isAwaited) {
                has.workers().remove(ended);
              } else if (cell.moveStage != MoveChecks.UNWATCHED) {
                has.lastPoll = new ActorResources.AsyncPoll(ended, code);
              }
              return onEnd.apply(result);
            });
    started.set(worker);
    has.asyncWork++;
    if (isAwaited) {
      has.workers().add(worker);
      AskWait.opens(cell);
    }
    return worker;
  }
}
