package dev.talma.observer;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Cancellable;
import dev.talma.admin.Operation;
import dev.talma.observation.ActorSnapshot.State;
import dev.talma.plumbing.ActorInspection.Handled;
import dev.talma.plumbing.EndListener;
import dev.talma.plumbing.LiveActor;
import dev.talma.spi.PlainText;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.WeakHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Interrupts, stops and kills an actor for an operator. [ActionEffects] says beforehand what that could do, and
/// an [ActionOutcome] says afterwards what it has done.
///
/// *Threading*: any thread.
final class ActorControl implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma.observer");

  /// How long an action waits for its effect. The page waits 4 s for the reply.
  private static final Duration FOR_EFFECT = Duration.ofSeconds(2);

  private static final long BETWEEN_CHECKS = Duration.ofMillis(5).toNanos();

  private static final int MAX_FOLLOWED = 100;

  private final ActorSystem system;

  /// The actions that were under way at their first reply, by their ids. The lock of this object guards
  /// this map and `isClosed`.
  private final SequencedMap<String, Action> followed = new LinkedHashMap<>();

  private boolean isClosed;

  /// The id of each delivery that a page has shown. The page names it when it asks for an interrupt.
  private final Map<Object, String> ids = Collections.synchronizedMap(new WeakHashMap<>());

  /// What the three actions would do to an actor, in sentences.
  ///
  /// @param delivery the id of the message that can be interrupted; empty if the actor is in none
  record Effects(Optional<String> delivery, String interrupt, String stop, String kill) {}

  ActorControl(ActorSystem system) {
    this.system = system;
  }

  /// @param shown the message that the page shows
  /// @param isReceiving whether the actor waits in a selective receive, or has skipped messages in one
  Effects effects(LiveActor actor, Optional<Handled> shown, boolean isReceiving) {
    var dialogs = new ActionEffects(actor);
    return new Effects(
        shown.filter(_ -> actor.isInMessage()).map(it -> idOf(it.delivery())),
        dialogs.interrupt(),
        dialogs.stop(isReceiving),
        dialogs.kill());
  }

  /// An actor makes a new [LiveActor.Initialization] for each look, which a weak map would not keep.
  private String idOf(Object delivery) {
    return delivery instanceof LiveActor.Initialization(long actor, int run)
        ? "initialization " + actor + " " + run
        : ids.computeIfAbsent(delivery, _ -> UUID.randomUUID().toString());
  }

  Reply interrupt(Question.Interrupt ask) {
    LiveActor actor = LiveActor.find(system, ask.path()).orElse(null);
    if (actor == null) {
      return new Reply.Failed("There is no actor " + ask.path());
    }
    Optional<Object> delivery =
        actor.work().map(Handled::delivery).filter(it -> ask.delivery().equals(idOf(it)));
    String tooLate = "The actor is no longer in that message, so nothing was interrupted";
    if (delivery.isEmpty()) {
      return new Reply.Failed(tooLate);
    }
    log(ask.by(), "interrupt", system.name() + ":" + actor.path()); // before the crash's line
    return carryOut(
        new ActionOutcome(actor, delivery), () -> actor.interrupt(delivery.get()), tooLate);
  }

  Reply stop(Question.Stop ask) {
    ActorRef<?> reference = system.find(ask.path()).orElse(null);
    LiveActor actor = LiveActor.find(system, ask.path()).orElse(null);
    String gone = "There is no actor " + ask.path();
    if (reference == null || actor == null) {
      return new Reply.Failed(gone);
    }
    if (!ask.kill() && actor.state() == State.STOPPING) {
      return new Reply.Failed("The actor is already stopping, so nothing has changed");
    }
    BooleanSupplier end =
        () -> {
          if (actor.state() == State.STOPPED) {
            return false;
          }
          log(ask.by(), ask.kill() ? "kill" : "stop", reference);
          if (ask.kill()) {
            reference.kill();
          } else {
            reference.stop();
          }
          return true;
        };
    return carryOut(new ActionOutcome(actor, Optional.empty()), end, gone);
  }

  /// @param change returns false if it has changed nothing
  private Reply carryOut(ActionOutcome outcome, BooleanSupplier change, String ifUnchanged) {
    var action = new Action(outcome, EndListener.listen(system, outcome));
    try {
      if (!change.getAsBoolean()) {
        action.listening.cancel();
        return new Reply.Failed(ifUnchanged);
      }
      boolean _ = happensSoon(action::isOver);
      Reply.Done reply = action.report();
      if (reply.underWay().isPresent()) {
        follow(action);
      }
      return reply;
    } catch (RuntimeException | Error failure) {
      action.listening.cancel();
      throw failure;
    }
  }

  private synchronized void follow(Action action) {
    followed.put(action.id, action);
    if (isClosed || followed.size() > MAX_FOLLOWED) {
      followed.pollFirstEntry().getValue().listening.cancel();
    }
  }

  Reply outcome(Question.Outcome ask) {
    Action action;
    synchronized (this) {
      action = followed.get(ask.id());
    }
    return action == null
        ? new Reply.Failed(
            Operation.UNCONFIRMED
                + "the node no longer follows this action. It stops when no page has been visible for half a minute")
        : action.report();
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    followed.values().forEach(it -> it.listening.cancel());
    followed.clear();
  }

  /// An action, whose report stays the same once the action is over.
  private static final class Action {
    private final String id = UUID.randomUUID().toString();
    private final Cancellable listening;
    private final ActionOutcome outcome;
    private @Nullable String last;

    Action(ActionOutcome outcome, Cancellable listening) {
      this.outcome = outcome;
      this.listening = listening;
    }

    synchronized boolean isOver() {
      if (last == null && outcome.isOver()) {
        listening.cancel();
        last = outcome.describe(/* isOver= */ true);
      }
      return last != null;
    }

    synchronized Reply.Done report() {
      return isOver()
          ? new Reply.Done(Optional.ofNullable(last), Optional.empty())
          : new Reply.Done(Optional.of(outcome.describe(/* isOver= */ false)), Optional.of(id));
    }
  }

  /// An actor publishes no event when it leaves a message, so this method polls.
  private static boolean happensSoon(BooleanSupplier condition) {
    long end = System.nanoTime() + FOR_EFFECT.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - end > 0) {
        return false;
      }
      LockSupport.parkNanos(BETWEEN_CHECKS);
    }
    return true;
  }

  private static void log(Optional<String> by, String verb, Object actor) {
    LOG.info(
        "An operator ({}) has asked to {} {}",
        PlainText.of(by.orElse("the observer")),
        verb,
        actor);
  }
}
