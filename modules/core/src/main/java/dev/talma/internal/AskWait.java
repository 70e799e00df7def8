package dev.talma.internal;

import dev.talma.internal.support.Nanos;
import dev.talma.remote.AskFailure;
import dev.talma.remote.Extension;
import dev.talma.spi.TimeSource;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Lets an actor that has to move stay until it has handled the outcomes of its `ctx.ask`s. Their
/// functions cannot move. Meanwhile, the actor handles the messages in its mailbox, which may ask again.
///
/// The wait has a limit, because the new node holds back all newer messages. At that limit, the open
/// asks fail with a timeout, and the actor moves when it has handled these failures. While the node
/// stays, the asks that were open when the move began may use their whole timeout.
///
/// *Threading*: only the receiver. Real time counts, as for all parts of a move.
final class AskWait {
  /// How often an overdue wait looks whether its node has begun to leave.
  private static final Duration RECHECK = Duration.ofMillis(100);

  private final long deadline;

  /// The asks that were open when the actor first noticed its move.
  private @Nullable List<ContextAsk<?>> first;

  /// The asks that were open at the limit; null before.
  private @Nullable List<ContextAsk<?>> failed;

  private volatile boolean hasAlarm;

  AskWait(Duration limit) {
    this.deadline = System.nanoTime() + Nanos.of(limit);
  }

  /// {@return whether the actor has to stay for now}
  boolean holds(ActorRuntime<?> cell) {
    ActorResources has = cell.resourcesIfAny();
    Extension node = cell.system.extension().orElseThrow();
    if (has == null || !has.isAsking() || !LeaseGate.isOpenFor(cell)) {
      return false;
    }
    if (failed != null) {
      return failed.stream().anyMatch(has::isOpen);
    }
    if (first == null) {
      first = has.openAsks();
    }
    long left = deadline - System.nanoTime();
    if (left <= 0 && (node.isLeaving() || first.stream().noneMatch(has::isOpen))) {
      failed = has.openAsks();
      failed.forEach(ask -> ask.complete(new AskFailure.TimedOut()));
    } else if (!hasAlarm) {
      hasAlarm = true;
      var _ =
          TimeSource.system()
              .schedule(
                  left > 0 ? Duration.ofNanos(left) : RECHECK,
                  () -> {
                    hasAlarm = false;
                    if (!cell.isEnding()) {
                      cell.deliver(new SystemSignal.Nudge());
                    }
                  });
    }
    return true;
  }
}
