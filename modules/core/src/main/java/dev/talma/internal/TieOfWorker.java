package dev.talma.internal;

import dev.talma.ActorRef;

/// The work of one `ctx.async`, until the actor [takes its result][SignalProcessor]. The worker is its key.
final class TieOfWorker extends Tie {
  /// @param work its class recognizes the next round of a poll
  TieOfWorker(ActorRuntime<?> cell, Object work) {
    super(cell, TieKind.ASYNC_WORK, work.getClass());
  }

  void onStarted(ActorRuntime<?> cell, ActorRef<?> worker) {
    Ties.of(cell).put(worker, this);
    if (delaysMove(cell, worker)) {
      HandoffDelay.opens(cell);
    }
  }

  static boolean delaysMove(ActorCell<?> cell, ActorRef<?> worker) {
    Tie work = Ties.get(cell, TieKind.ASYNC_WORK, worker);
    return work != null && work.atMove() == TieKind.Move.WAITS;
  }
}
