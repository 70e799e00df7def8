package dev.talma.internal;

import dev.talma.ExitReason;
import dev.talma.internal.mailbox.MailboxNode;
import dev.talma.internal.named.MessagesForSuccessor;
import dev.talma.internal.named.NamedActorRegistry;
import dev.talma.internal.observe.RuntimeLog;
import dev.talma.internal.stored.SystemStorage;
import dev.talma.internal.support.OutOfMemoryRetry;
import dev.talma.observation.DeadLetter;
import dev.talma.remote.AskFailure;
import dev.talma.remote.Extension;
import dev.talma.remote.RoutableEnvelope;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Terminates an actor in a fixed sequence of phases: decides what becomes of its unhandled
/// messages, and notifies monitors, linked actors and event subscribers.
///
/// Other actors and threads wait for each of these phases. So a phase that throws an
/// `OutOfMemoryError` is tried again. If a phase throws another error, the next phases still run.
///
/// *Invariant*: only one thread runs the phases of an actor: the thread whose compare-and-set
/// changes the stage to `ENDED`. If the runtime has given up on a killed actor, that thread skips
/// [Phase#CURRENT_MESSAGES], and the actor's own thread finishes these messages when it returns.
final class LifecycleTermination {
  /// The phases, in order.
  private enum Phase {
    CURRENT_MESSAGES,
    WAITING_MESSAGES,
    RESOURCES,
    MOVE,
    COUNTER,
    ENDED_EVENT,
    ESCALATION,
    PLACE_IN_TREE,
    RELATIONS,
    STORED_WORK,
    STATE
  }

  private static final Phase[] PHASES = Phase.values();

  private LifecycleTermination() {}

  /// Ends the actor after its children have ended. Only the receiver calls this.
  static void complete(ActorRuntime<?> cell, RestartDecision.End end) {
    if (!complete(cell, end, LifecycleState.Stage.ENDING)) {
      cell.finishCurrentMessages(
          end.completed(), end.reason()); // the actor was given up, and another thread has ended it
      cell.system.diagnostics.onReturned(cell);
    }
  }

  /// Ends a killed actor whose thread is still in the user's code, after its children have ended.
  /// When the thread of the actor returns to the runtime, it finishes the messages that the actor
  /// was handling.
  private static void completeGivenUp(ActorRuntime<?> cell) {
    boolean _ =
        complete(cell, RestartDecision.End.as(ExitReason.killed()), LifecycleState.Stage.GIVEN_UP);
  }

  /// Ends an actor that is counted and in the tree, but has never run.
  static void endAfterFailedStart(ActorRuntime<?> cell) {
    complete(cell, RestartDecision.End.as(ExitReason.killed()));
  }

  /// Ends an actor after an error in the runtime itself, most likely an `OutOfMemoryError`. Without
  /// this method, other threads would wait forever for the end of the actor.
  static void endAfterBrokenRun(ActorRuntime<?> cell, Throwable failure) {
    for (int pauses = 0; cell.isAlive(); pauses++) {
      try {
        cell.closeChildren();
        cell.childList().forEach(ActorCell::killHere);
        complete(cell, RestartDecision.End.as(ExitReason.crashed(failure)));
        RuntimeLog.logFailedTermination(cell, failure);
        return;
      } catch (OutOfMemoryError stillFull) {
        if (!OutOfMemoryRetry.pause(pauses)) {
          throw stillFull;
        }
      }
    }
  }

  /// Fails the asks of the current messages. Called by another thread if the thread of the actor
  /// does not return from the user's code.
  static void failCurrentAsks(ActorRuntime<?> cell, ExitReason reason) {
    // Only the actor's thread writes `received` and `current`, and it has been in the user's code
    // for a while. If the thread writes one of these fields at this moment, the ask already has an
    // outcome and keeps it.
    for (Envelope envelope : new Envelope[] {cell.received, cell.current}) {
      DurableAdmissionItem.releasePermit(envelope);
      if (envelope instanceof AskEnvelope ask) {
        ask.endHandling(new AskFailure.Stopped(cell, reason));
      }
    }
  }

  /// Ends a killed actor whose thread is still in the user's code.
  static void giveUp(ActorRuntime<?> cell) {
    LifecycleState before = cell.change(LifecycleState::giveUp);
    if (before.stage().compareTo(LifecycleState.Stage.GIVEN_UP) >= 0) {
      return;
    }
    ExitReason killed = ExitReason.killed();
    failCurrentAsks(cell, killed);
    if (!before.isEnding()) {
      drainWaiting(cell, killed);
    }
    cell.stopChildren(() -> completeGivenUp(cell));
  }

  /// Frees the actor's name, changes its stage to `ENDED`, and runs the phases.
  ///
  /// @param last the last stage from which the caller may end the actor
  /// @return false if the actor has passed that stage, so that another thread ends it
  private static boolean complete(
      ActorRuntime<?> cell, RestartDecision.End end, LifecycleState.Stage last) {
    if (cell.lifecycle.stage().compareTo(last) > 0) {
      return false;
    }
    freeName(cell, end.reason()); // before any thread can see that the actor has ended
    cell.system.systemCounters().dying();
    try {
      LifecycleState before =
          cell.change(
              now -> HandoffDelay.atEnd(cell, now, end.reason()).finishEnding(end.reason(), last));
      boolean ours = before.stage().compareTo(last) <= 0;
      if (ours) {
        boolean isGivenUp = last != LifecycleState.Stage.ENDING;
        cell.system.diagnostics.onEnded(cell, end.escalated().isPresent(), isGivenUp);
        for (int i = isGivenUp ? 1 : 0; i < PHASES.length; i++) {
          performUntilDone(cell, end, PHASES[i]);
        }
      }
      return ours;
    } finally {
      cell.system.systemCounters().gone();
    }
  }

  /// Frees the actor's name, or passes the name to its successor.
  private static void freeName(ActorRuntime<?> cell, ExitReason reason) {
    NamedActorRegistry named = cell.system.registry();
    if (cell.lifecycle.move() == null && named.passesMessagesToSuccessor(cell, reason)) {
      cell.closeMailbox(reason); // first, because the next actor of this name gets the messages
    }
    MessagesForSuccessor forSuccessor = cell.lifecycle.forSuccessor();
    if (forSuccessor != null) {
      named.passName(cell, forSuccessor);
    } else if (cell.owner != null) {
      cell.owner.children().freeName(cell);
    }
  }

  private static void performUntilDone(ActorRuntime<?> cell, RestartDecision.End end, Phase phase) {
    for (int pauses = 0; ; pauses++) {
      try {
        perform(cell, end, phase);
        return;
      } catch (OutOfMemoryError full) {
        if (!OutOfMemoryRetry.pause(pauses)) {
          RuntimeLog.logFailedTermination(cell, full);
          return;
        }
      } catch (Throwable failure) {
        RuntimeLog.logFailedTermination(cell, failure);
        return;
      }
    }
  }

  /// Runs one phase. After an `OutOfMemoryError`, this method is called again, and does only the
  /// part of the phase that is still missing.
  private static void perform(ActorRuntime<?> cell, RestartDecision.End end, Phase phase) {
    ExitReason reason = end.reason();
    switch (phase) {
      case CURRENT_MESSAGES -> cell.finishCurrentMessages(end.completed(), reason);
      case WAITING_MESSAGES -> {
        if (cell.move() == null) {
          drainWaiting(cell, reason);
        }
      }
      case RESOURCES -> {
        ActorResources had = cell.resourcesIfAny();
        if (had != null) {
          RuntimeLog.logAbandonedWork(cell, reason);
          Handoff move = cell.move();
          if (move != null) {
            move.collectSystemMessages(cell, had);
          }
          had.endRun(_ -> true, new AskFailure.Stopped(cell, reason));
          if (had.passivation != null) {
            had.passivation.cancel();
          }
        }
        cell.commitHooks().end(NamedActorPassivation.isPassivated(cell));
      }
      case MOVE -> {
        Handoff move = cell.move();
        if (move != null) {
          moveOut(cell, move);
        }
      }
      case COUNTER -> cell.system.countEnd(cell);
      case ENDED_EVENT -> cell.system.publishEnd(cell, reason);
      case ESCALATION -> {
        if (cell.owner != null && end.escalated().isPresent()) {
          cell.owner.deliver(new SignalEnvelope.Escalation(cell, end.escalated().get()));
        }
      }
      case PLACE_IN_TREE -> {
        if (cell.owner != null) {
          cell.owner.children().remove(cell); // from here on, the owner can end
        }
      }
      case RELATIONS -> notifySubscribers(cell, reason);
      case STORED_WORK -> cell.commitHooks().passWork(reason);
      case STATE -> {
        Thread running = cell.runningThread(); // code that was given up still needs its objects
        if ((running == null || running == Thread.currentThread()) && !cell.isScope()) {
          cell.forgetState();
        }
      }
    }
  }

  // --- messages that no actor will handle

  /// {@return the dead letter reason for the messages of an actor that ends with this exit reason}
  static DeadLetter.Reason deadLetterReason(ExitReason reason) {
    return reason instanceof ExitReason.Crashed
        ? DeadLetter.Reason.CRASHED
        : DeadLetter.Reason.STOPPED;
  }

  /// Closes the mailbox, and passes the waiting messages and the messages on hold to the next actor
  /// with the same name. If no such actor will get the messages, they become dead letters.
  static void drainWaiting(ActorRuntime<?> cell, ExitReason reason) {
    MessagesForSuccessor forSuccessor = cell.lifecycle.forSuccessor();
    if (forSuccessor != null && forSuccessor.takesWaiting) {
      putBackHeld(cell);
      Envelope first = cell.front;
      cell.front = null;
      forSuccessor.leaveAll(first, cell.inbox);
      return;
    }
    Optional<Extension> cluster = cell.system.extension();
    if (cluster.isPresent() && cell.system.registry().passesMessagesToSuccessor(cell, reason)) {
      passToCluster(cell, reason, cluster.get());
      return;
    }
    DeadLetter.Reason fate = deadLetterReason(reason);
    AskFailure failure = new AskFailure.Stopped(cell, reason);
    discardFront(cell, fate, failure);
    cell.front = cell.inbox.close();
    discardFront(cell, fate, failure);
    ActorResources had = cell.resourcesIfAny();
    while (had != null && !had.held.isEmpty()) {
      MessageRejections.discardOne(cell, had.held.removeFirst().envelope, fate, failure);
    }
  }

  /// Closes the inbox of a named actor in a cluster whose waiting messages become dead letters. A
  /// caller that learns of the crash must reach the next actor with its next message.
  static void rejectLaterMessages(ActorRuntime<?> cell, ExitReason reason) {
    if (!cell.isNamed
        || cell.system.extension().isEmpty()
        || cell.system.registry().passesMessagesToSuccessor(cell, reason)) {
      return;
    }
    Envelope waiting = cell.inbox.close();
    Envelope last = MailboxNode.endOf(cell.front);
    if (last == null) {
      cell.front = waiting;
    } else {
      last.next = waiting;
    }
  }

  /// Closes the mailbox of a named actor, and passes its messages to the cluster, for the next
  /// actor with this name.
  private static void passToCluster(ActorRuntime<?> cell, ExitReason reason, Extension cluster) {
    putBackHeld(cell);
    List<RoutableEnvelope> left = new ArrayList<>();
    Consumer<Envelope> sort =
        each -> {
          if (each instanceof Adapter.Adapted) { // the next actor has other adapters
            MessageRejections.discardAsNoProcess(cell, each, reason);
          } else if (each.isCounted()) { // signals were meant for the ended actor
            if (SystemStorage.wasHeldElsewhere(cell)) {
              each.onTaken();
              SystemStorage.relay(cell, each);
            } else {
              each.onPassedToSuccessor();
              left.add(each);
            }
          }
        };
    Envelope front = cell.front;
    cell.front = null;
    Envelope later = cell.inbox.close();
    MailboxNode.drain(front, sort);
    MailboxNode.drain(later, sort);
    if (!left.isEmpty()) {
      cluster.onUnhandledMessages(cell, left);
    }
  }

  private static void discardFront(ActorCell<?> cell, DeadLetter.Reason fate, AskFailure failure) {
    for (Envelope first = cell.front; first != null; first = cell.front) {
      cell.front = first.next;
      first.next = null;
      MessageRejections.discardOne(cell, first, fate, failure);
    }
  }

  /// Fails the asks whose reply the actor has deferred, after a crash or a kill.
  static void releaseDeferred(ActorRuntime<?> cell, ExitReason reason) {
    Ties ties = Ties.ifAny(cell);
    if (ties != null) {
      ties.end(OpenAsks::isDeferred, new AskFailure.Stopped(cell, reason));
    }
  }

  /// Closes the mailbox, and gives its messages and the actor's state to the handoff.
  private static void moveOut(ActorCell<?> cell, Handoff move) {
    ActorResources had = cell.resourcesIfAny();
    Object state = had == null ? null : had.stateToLeave();
    putBackHeld(cell);
    Envelope first = cell.front;
    cell.front = null;
    move.sendAllToSuccessor(state, first, cell.inbox.close());
  }

  /// Moves all held messages back to the front of the mailbox, in their order.
  static void putBackHeld(ActorCell<?> cell) {
    ActorResources had = cell.resourcesIfAny();
    while (had != null && !had.held.isEmpty()) {
      cell.putBack(had.held.removeLast().envelope);
    }
  }

  /// Notifies the links, monitors and callbacks of the actor's end. After a move, the monitors
  /// watch the successor instead.
  private static void notifySubscribers(ActorCell<?> cell, ExitReason reason) {
    DeathWatchSubscribers told = cell.relationsAtEnd();
    if (told == null) {
      return;
    }
    Handoff move = cell.move();
    if (move == null) {
      told.end(cell, reason);
    } else {
      told.follow(cell, move.monitorTarget());
    }
    DeathWatchSubscribers _ =
        cell.exchangeRelations(DeathWatchSubscribers.CLOSED); // frees the memory
  }
}
