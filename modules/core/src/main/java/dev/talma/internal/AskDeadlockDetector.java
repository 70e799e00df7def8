package dev.talma.internal;

import dev.talma.ActorRef;
import dev.talma.TalmaException;
import dev.talma.observation.SystemEvent;
import dev.talma.remote.AskFailure;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// Finds actors that wait for each other's replies. Without this check, all their asks would time
/// out.
///
/// Each actor checks just before its thread parks in a blocking ask. The blocker object of a parked
/// thread is its [BlockingAsk], so this class can follow the asks from actor to actor. If the way
/// returns to the first actor, none of the actors can ever reply. The last actor that begins to
/// wait always finds the others: it first sets its own blocker, and then reads the blockers of the
/// other threads, with a full fence in between.
///
/// If the way leads to another node, a [WaitProbe] follows it there.
final class AskDeadlockDetector {
  /// A search gives up after this many actors.
  private static final int MOST_ACTORS = 1_000;

  private static final int MOST_ACTORS_OF_PROBE = 100;

  private AskDeadlockDetector() {}

  /// Fails an ask that can never have a reply. Called on the thread of the asker, just before it
  /// parks.
  ///
  /// @return whether the ask has failed
  static boolean fails(BlockingAsk ask, ActorCell<?> asker) {
    LockSupport.setCurrentBlocker(ask);
    VarHandle.fullFence();
    if (blockedIn(ask.target()) == null) {
      return false; // true for most asks
    }
    List<String> actors = new ArrayList<>();
    AskFailure failure;
    boolean isFirstOutcome;
    // Several actors may find the same deadlock at the same time. The first ask that fails ends the
    // deadlock, so the other actors then find none.
    synchronized (AskDeadlockDetector.class) {
      actors.add(asker.toString());
      BlockingAsk last = follow(ask, asker, actors);
      if (last == null || last.target() != asker) {
        return false;
      }
      actors.add(actors.getFirst());
      failure = new AskFailure.Deadlock(actors);
      isFirstOutcome = ask.setOutcome(failure);
    }
    if (isFirstOutcome) {
      ask.announce(failure); // calls the metrics and the tracing, so not under the lock
    }
    asker.publish(new SystemEvent.Deadlocked(List.copyOf(actors)));
    return true;
  }

  /// Follows an ask to the asked actor, to the actor that the asked actor waits for, and so on.
  ///
  /// @param end the search ends when an actor waits for this actor; null if it is on another node
  /// @param actors gets the names of the actors on the way
  /// @return the last ask on the way. Its target is `end` or an actor on another node; null if an
  ///   actor on the way can still reply
  private static @Nullable BlockingAsk follow(
      BlockingAsk ask, @Nullable ActorCell<?> end, List<String> actors) {
    BlockingAsk next = ask;
    for (int left = MOST_ACTORS; left > 0; left--) {
      ActorCell<?> asked = next.target();
      if (asked == null) {
        return next;
      }
      if (asked == end) {
        return next.isInHandOf(asked) ? next : null;
      }
      BlockingAsk following =
          blockedIn(asked); // first, because a running actor changes its mailbox
      if (following == null || !next.isInHandOf(asked)) {
        return null;
      }
      actors.add(asked.toString());
      next = following;
    }
    return null;
  }

  /// {@return the ask in which an actor is blocked; null if it is not blocked in an ask}
  static @Nullable BlockingAsk blockedIn(@Nullable ActorCell<?> actor) {
    Thread thread = actor == null ? null : actor.runningThread();
    return thread != null
            && LockSupport.getBlocker(thread) instanceof BlockingAsk its
            && its.outcome() == null
        ? its
        : null;
  }

  // --- over several nodes

  /// Sends a probe if the way leads to another node. Called on the thread of the asker, when it has
  /// waited for a while.
  static void probe(BlockingAsk ask, ActorCell<?> asker) {
    List<String> actors = new ArrayList<>(List.of(asker.toString()));
    goOn(follow(ask, asker, actors), asker, ask.number(), actors);
  }

  /// Called when a probe has reached an actor of this node.
  static void arrived(WaitProbe probe, ActorCell<?> asked) {
    if (probe.actors().size() > MOST_ACTORS_OF_PROBE
        || !RequestsInProgress.has((ActorRuntime<?>) asked, it -> it.sender == probe.asker())) {
      return;
    }
    List<String> actors = new ArrayList<>(probe.actors());
    ActorCell<?> origin = AbstractActorRef.here(probe.origin());
    BlockingAsk its = blockedIn(asked);
    if (its != null && asked == origin) {
      end(its, probe, actors);
    } else if (its != null) {
      actors.add(asked.toString());
      BlockingAsk last = follow(its, origin, actors);
      if (last != null && last.target() != null) {
        end(blockedIn(origin), probe, actors);
      } else {
        goOn(last, probe.origin(), probe.ask(), actors);
      }
    }
  }

  private static void goOn(
      @Nullable BlockingAsk last, ActorRef<?> origin, long number, List<String> actors) {
    ActorCell<?> asker = last == null ? null : last.asker;
    if (last == null || asker == null || last.target() != null) {
      return;
    }
    try {
      var probe = new WaitProbe(origin, number, asker, actors);
      ((AbstractActorRef<?>) last.asked).deliver(new WaitProbe.Carrier(probe));
    } catch (TalmaException notSent) { // the asks will time out
      Thread.onSpinWait();
    }
  }

  /// Fails the ask for which the probe was sent, if its actor still waits for the reply.
  private static void end(@Nullable BlockingAsk ask, WaitProbe probe, List<String> actors) {
    ActorCell<?> asker = ask == null ? null : ask.asker;
    if (ask != null && asker != null && ask.number() == probe.ask()) {
      actors.add(actors.getFirst());
      if (ask.complete(new AskFailure.Deadlock(actors))) {
        asker.publish(new SystemEvent.Deadlocked(List.copyOf(actors)));
      }
    }
  }
}
