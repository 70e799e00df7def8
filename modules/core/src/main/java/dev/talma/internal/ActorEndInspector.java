package dev.talma.internal;

import dev.talma.observation.ActorSnapshot;
import dev.talma.plumbing.LiveActor;
import dev.talma.plumbing.SiblingRestarts;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Answers the questions of a [LiveActor] about where an end spreads, and how far it has come. As for
/// the [ActorInspector], the actor does no work for this.
final class ActorEndInspector {
  private ActorEndInspector() {}

  static List<AbstractActorRef<?>> links(ActorCell<?> cell) {
    DeathWatchSubscribers told = cell.relationsIfAny();
    return told == null ? List.of() : told.linked();
  }

  static boolean isWatchedByOwner(ActorCell<?> cell) {
    DeathWatchSubscribers told = cell.relationsIfAny();
    return told != null && cell.owner != null && told.isWatchedBy(cell.owner);
  }

  static boolean restartsWith(ActorCell<?> child, ActorCell<?> sibling) {
    return child.owner instanceof ActorRuntime<?> owner
        && ActorSizes.handler(owner) instanceof SiblingRestarts supervisor
        && supervisor.restartsWith(
            String.valueOf(child.givenName), String.valueOf(sibling.givenName));
  }

  /// See [LiveActor#isSettled]. The checks follow the way of a signal: from the mailbox, through the
  /// runtime and the actor's code, to the end of the run.
  static boolean isSettled(ActorRuntime<?> cell, Predicate<LiveActor> ended) {
    if (!cell.isAlive()) {
      return cell.relationsIfAny() == DeathWatchSubscribers.CLOSED;
    }
    Predicate<Envelope> isAboutEnd =
        envelope -> {
          Object source = sourceOf(envelope);
          ActorCell<?> other = source == null ? null : AbstractActorRef.here(source);
          return other != null && ended.test(ActorInspector.live(other));
        };
    if (cell.countWaiting(isAboutEnd, 1) > 0) {
      return false;
    }
    Envelope message = cell.latest();
    boolean isInOtherCode = message == null ? cell.isInitializing() : !isAboutEnd.test(message);
    ActorSnapshot.State state = cell.state();
    return state == ActorSnapshot.State.RESTARTING
        || ((state == ActorSnapshot.State.IDLE
                || (state == ActorSnapshot.State.RUNNING && isInOtherCode))
            && cell.runEndReason == null
            && cell.escalation == null);
  }

  /// {@return the actor whose end an envelope may report; null if it reports none}
  private static @Nullable Object sourceOf(Envelope envelope) {
    return switch (envelope) {
      case SignalEnvelope.LinkExit exit -> exit.from;
      case SignalEnvelope.WatchDown down -> down.watch.watched;
      case SignalEnvelope.Escalation escalation -> escalation.child;
      case MessageFromRuntime mapped -> mapped.sender;
      default -> null;
    };
  }
}
