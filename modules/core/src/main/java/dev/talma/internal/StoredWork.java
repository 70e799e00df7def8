package dev.talma.internal;

import dev.talma.Done;
import dev.talma.ExitReason;
import dev.talma.durable.UnreadableStateException;
import dev.talma.internal.durable.Arrivals;
import dev.talma.internal.support.Texts;
import dev.talma.remote.AskFailure;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Passes the [Work] in the mailbox of an actor to its [Durability]. A named actor that is not
/// durable can get stored messages, too; it has only [Arrivals]. Only the receiver calls these
/// methods.
final class StoredWork {
  private StoredWork() {}

  /// {@return whether the actor may handle an envelope with work now} If not, the sender of the
  /// work gets an answer. May wait for the store.
  static boolean admit(ActorRuntime<?> cell, Envelope envelope) {
    if (!cell.isDurable) {
      return !(envelope instanceof Delivered stored) || arrivals(cell).admit(stored.work);
    }
    boolean isAdmitted = cell.durability().admit(Objects.requireNonNull(envelope.work()));
    if (isAdmitted && envelope instanceof IdempotentAsk ask) {
      ask.pending.storedFor = ask.work;
    } else if (envelope instanceof IdempotentAsk ask && ask.work.forward != null) {
      Replies.forwardAgain(cell, ask, ask.work.forward);
    }
    return isAdmitted;
  }

  private static Arrivals arrivals(ActorRuntime<?> cell) {
    ActorResources has = cell.resources();
    if (has.arrivals == null) {
      has.arrivals = new Arrivals(cell);
    }
    return has.arrivals;
  }

  /// Answers a probe. {@return null: there is nothing to handle}
  static @Nullable Envelope answer(ActorRuntime<?> cell, DeliveryProbe.InMailbox probe) {
    var id = ((DeliveryProbe) probe.message).id();
    boolean isTaken = cell.isDurable ? cell.durability().hasTaken(id) : arrivals(cell).hasTaken(id);
    probe.pending.answer(
        isTaken ? Done.DONE : new AskFailure.NotSent(cell, "it has not taken " + id));
    return null;
  }

  /// Called when an actor that is not durable has handled a stored message.
  static void confirm(ActorRuntime<?> cell, Delivered stored) {
    if (arrivals(cell).handled(stored.work)) {
      NodeLease.answer(cell, stored.pending, Done.DONE);
    }
  }

  /// Called when a run has ended before the actor has handled a message completely.
  static void fail(ActorRuntime<?> cell, Envelope inHand, ExitReason reason) {
    if (!cell.isDurable
        && inHand instanceof Delivered stored
        && reason instanceof ExitReason.Crashed(Throwable cause)) {
      arrivals(cell).failed(stored.work, cause, cell.system.isClosing());
    }
    AskFailure failure = new AskFailure.Stopped(cell, reason);
    if (inHand instanceof IdempotentAsk ask) {
      Undeliverable.report(cell, ask, Ending.fate(reason));
      boolean isBlameless = reason instanceof ExitReason.Crashed && ask.work.isDisturbed();
      ask.endHandling(isBlameless ? new AskFailure.NodeLost(cell, Texts.why(reason)) : failure);
    } else {
      Undeliverable.discardOne(cell, inHand, Ending.fate(reason), failure);
    }
  }

  /// {@return whether a system message is meant for the runtime, and is handled now}
  static boolean handleSystemMessage(ActorRuntime<?> cell, Object message) {
    if (message instanceof WakeUp(boolean isDue)) {
      if (isDue) {
        cell.woken();
      }
      return true;
    }
    if (message instanceof InboxFilled) {
      if (cell.isDurable) {
        cell.durability().takeInbox();
      }
      return true;
    }
    if (message instanceof RetryParked retry && cell.isDurable) {
      Object outcome;
      try {
        outcome = cell.durability().retry(retry.id());
      } catch (UnreadableStateException unreadable) {
        outcome = new AskFailure.Failed(unreadable);
      }
      Replies.answer(cell, retry, outcome);
      cell.durability().endStepOfRuntime();
      return true;
    }
    return false;
  }
}
