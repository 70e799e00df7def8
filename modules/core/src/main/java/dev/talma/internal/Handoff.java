package dev.talma.internal;

import dev.talma.ExitReason;
import dev.talma.TalmaException;
import dev.talma.internal.mailbox.MailboxNode;
import dev.talma.internal.observe.RuntimeLog;
import dev.talma.internal.support.GuardedBy;
import dev.talma.observation.DeadLetter;
import dev.talma.remote.AskFailure;
import dev.talma.spi.SystemMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The move of an actor to another node. When the actor has ended, its successor on the other node
/// first gets the state, then the timers with a key, and then the messages in their order.
///
/// While the waiting messages are being sent to the successor, each new message goes to the queue
/// `late`. Sending may block, so no thread holds the lock while it sends.
final class Handoff {
  private final ExitReason reason;
  private final AbstractActorRef<?> successor;
  private final AbstractActorRef<?> monitorTarget;
  private final boolean continues;
  final @Nullable HandoffDelay handoffDelay;
  private final Consumer<? super Optional<Object>> onState;

  /// The messages of the runtime that go in front of the waiting ones. Only the receiver uses this field.
  private List<? extends SystemMessage> baggage = List.of();

  /// A stop that the actor has taken while it had to move. Only the receiver uses this field.
  @Nullable ExitReason stop;

  /// Whether the state and the timers have ended in a crash. Only the receiver uses this field.
  boolean hasCrashed;

  @GuardedBy("this")
  private final Queue<Envelope> late = new ArrayDeque<>();

  @GuardedBy("this")
  private boolean done;

  /// @param reason the exit reason of the actor
  /// @param successor the reference that gets the messages
  /// @param monitorTarget the reference that the monitors of the actor watch after the move
  /// @param continues false if the actor ends because it was idle
  /// @param handoffDelay null if the actor does not stay for its asks
  /// @param onState gets the saved state of the actor, before the first message is sent
  Handoff(
      ExitReason reason,
      AbstractActorRef<?> successor,
      AbstractActorRef<?> monitorTarget,
      boolean continues,
      @Nullable HandoffDelay handoffDelay,
      Consumer<? super Optional<Object>> onState) {
    this.reason = Objects.requireNonNull(reason, "reason");
    this.successor = successor;
    this.monitorTarget = monitorTarget;
    this.continues = continues;
    this.handoffDelay = handoffDelay;
    this.onState = onState;
  }

  /// Called by the receiver. {@return whether the actor has to stay for its open work}
  boolean waitsFor(ActorRuntime<?> cell) {
    return handoffDelay != null
        && cell.moveStage != HandoffLossChecks.UNWATCHED
        && handoffDelay.holds();
  }

  /// Called by the receiver. {@return whether a receive without a timeout may go on}
  boolean letsReceive(ActorRuntime<?> cell) {
    return handoffDelay == null ? cell.resources().awaitsOwnWork() : handoffDelay.holdsReceive();
  }

  /// Called by the receiver before the timers and monitors of the run end.
  ///
  /// Without a state or a message, the next actor would not start before its next message. If this one
  /// has anything else, such as a timer or a child, the next start code has to create it at once.
  void pack(ActorRuntime<?> cell, ActorResources has) {
    if (continues && cell.moveStage != HandoffLossChecks.UNWATCHED && baggage.isEmpty()) {
      List<SystemMessage> all = new ArrayList<>(hasCrashed ? List.of() : TimersByKey.moving(has));
      if (!has.timers.isEmpty()
          || has.hasTies()
          || has.hasRestoreHook
          || has.hadChildren
          || has.wasRestarting
          || has.isAsking()
          || cell.relations().hasLink(_ -> true)) {
        all.add(new WakeUp(false));
      }
      baggage = all;
    }
  }

  ExitReason reason() {
    return reason;
  }

  AbstractActorRef<?> monitorTarget() {
    return monitorTarget;
  }

  /// Called by the receiver when the actor has ended. Sends the state and the messages to the
  /// successor.
  ///
  /// @param first the messages in the receiver's own list
  /// @param second the messages in the inbox
  void leave(@Nullable Object state, @Nullable Envelope first, @Nullable Envelope second) {
    try {
      if (!hasCrashed) {
        onState.accept(Optional.ofNullable(state));
      }
    } catch (RuntimeException e) { // the messages still go to the successor
      RuntimeLog.stateLost(successor, e);
    }
    baggage.forEach(each -> passOn(new Envelope.OfSystem(each, null)));
    if (stop != null) {
      passOn(new SignalEnvelope.StopCall(stop));
    }
    MailboxNode.drain(first, this::passOn);
    MailboxNode.drain(second, this::passOn);
    for (Envelope next = nextLate(); next != null; next = nextLate()) {
      passOn(next);
    }
  }

  /// {@return the next late message; null if there is none} When this method has returned null,
  /// [#forwardLate] sends each later message at once.
  private synchronized @Nullable Envelope nextLate() {
    Envelope next = late.poll();
    done = next == null;
    return next;
  }

  /// Called by any thread if a message arrives for the actor after its end.
  void forwardLate(Envelope envelope) {
    synchronized (this) {
      if (!done) {
        late.add(envelope);
        return;
      }
    }
    passOn(envelope);
  }

  private void passOn(Envelope envelope) {
    try {
      give(envelope);
    } catch (TalmaException refused) {
      MessageRejections.discardOne(
          successor, envelope, DeadLetter.Reason.NODE_LOST, new AskFailure.Refused(refused));
    } catch (RuntimeException failed) { // the next message is still sent
      MessageRejections.discardOne(
          successor, envelope, DeadLetter.Reason.NODE_LOST, new AskFailure.Failed(failed));
    }
  }

  /// Sends one envelope to the successor. Sends only those signals that kill or stop the actor: all other
  /// signals were meant for the ended actor. The message of a timer comes again from the moved timer.
  private void give(Envelope envelope) {
    if (envelope instanceof SignalEnvelope.KillCall) {
      successor.kill();
    } else if (envelope instanceof SignalEnvelope.StopCall stop) {
      successor.stopAtOnce(stop.reason);
    } else if (envelope instanceof Adapter.Adapted) { // the successor has other adapters
      MessageRejections.noProcess(successor, envelope, reason);
    } else if (envelope instanceof Timer.Tick tick && tick.isLastOnHold()) {
      successor.deliver(new Envelope(tick.message, null));
    } else if (envelope.isCounted()) {
      envelope.leftToSuccessor();
      successor.deliver(envelope);
    }
  }
}
