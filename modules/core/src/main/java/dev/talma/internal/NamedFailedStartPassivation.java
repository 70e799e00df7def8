package dev.talma.internal;

import dev.talma.internal.support.GuardedBy;
import java.util.OptionalLong;

/// Decides whether the idle timeout ends a named actor that has never started. For example, a user
/// asks for the customer "typo", whose start code finds no such row. When that ask has expired, no
/// further restart serves anybody. An actor that nobody has asked runs for its own sake, as a poller
/// does, and keeps restarting.
///
/// *Threading*: only the actor, except for [#onAskExpired].
final class NamedFailedStartPassivation {
  /// When the last ask of the program has expired; empty if none has.
  @GuardedBy("this")
  private OptionalLong lastExpiry = OptionalLong.empty();

  /// Called for an ask whose asker has stopped waiting. The question of a tool does not count.
  synchronized void onAskExpired(AskEnvelope ask) {
    if (!ask.isSystem()) {
      long now = ask.pending.system.time().nanoTime();
      long end = now + Math.min(0, ask.pending.deadline - now);
      if (lastExpiry.isEmpty() || end - lastExpiry.getAsLong() > 0) {
        lastExpiry = OptionalLong.of(end);
      }
    }
  }

  /// Called before a restart. Drops the expired asks, which would start the next actor of the name.
  ///
  /// @param limit the idle timeout in nanoseconds
  boolean isIdle(ActorRuntime<?> cell, long limit) {
    while (true) {
      Envelope first = cell.front != null ? cell.front : cell.inbox.take();
      cell.front = first;
      if (first == null) {
        return hasExpiredBefore(cell.system.time().nanoTime() - limit);
      }
      if (!isObsolete(first)) {
        return false;
      }
      cell.front = first.next;
      first.next = null;
      boolean _ = cell.inbox.releaseFirstSlot(first);
      if (first instanceof AskEnvelope ask && ask.isCounted()) {
        onAskExpired(ask);
        Envelope _ = cell.discardAbandoned(ask);
      } else if (first instanceof SignalEnvelope.IdleQuestion) {
        NamedActorPassivation.rescheduleCheck(cell);
      }
    }
  }

  private synchronized boolean hasExpiredBefore(long time) {
    return lastExpiry.isPresent() && time - lastExpiry.getAsLong() >= 0;
  }

  private static boolean isObsolete(Envelope envelope) {
    return switch (envelope) {
      case AskEnvelope ask when ask.isCounted() -> ask.pending.isGivenUp();
      case SignalEnvelope.IdleQuestion _, SignalEnvelope.Nudge _, SignalEnvelope.AskEnded _ -> true;
      case SignalEnvelope.WatchDown down -> down.watch.over;
      default -> envelope.work() == null && !envelope.isCounted() && !envelope.isWanted();
    };
  }
}
