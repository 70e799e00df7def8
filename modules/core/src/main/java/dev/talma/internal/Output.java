package dev.talma.internal;

import dev.talma.TalmaException;
import dev.talma.observation.DeadLetter;
import dev.talma.remote.AskFailure;

/// A message, a reply or a stop signal that a durable actor sends. An output waits until the
/// changes of the actor are stored.
sealed interface Output permits Output.Sent, Output.Stopped, Output.Reply, Output.Repeated, Mail {

  /// Called when the changes of the actor are stored: sends the output. The call may wait for room
  /// in a mailbox.
  void release();

  /// Called when the changes of the actor are lost: fails the ask, if an asker waits for this
  /// output.
  void discard(AskFailure failure);

  /// Whether the store keeps this output.
  default boolean isStored() {
    return false;
  }

  /// A message, a request or a stop signal for another actor.
  record Sent(AbstractActorRef<?> target, Envelope envelope) implements Output {
    @Override
    public void release() {
      try {
        target.deliver(envelope);
      } catch (TalmaException refused) { // the sender has continued, so it gets no exception
        Undeliverable.discardOne(
            target, envelope, DeadLetter.Reason.OVERFLOW, new AskFailure.Refused(refused));
      }
    }

    @Override
    public void discard(AskFailure failure) {
      if (envelope instanceof AskEnvelope ask) {
        ask.pending.release(failure);
      }
    }
  }

  /// A stop signal for another actor in this JVM.
  record Stopped(ActorCell<?> target, SystemSignal.StopCall call) implements Output {
    @Override
    public void release() {
      boolean _ = target.stop(call, false);
    }

    @Override
    public void discard(AskFailure failure) {}
  }

  /// The reply to a request, or the failure of the request.
  record Reply(PendingAsk pending, Object value) implements Output {
    @Override
    public void release() {
      pending.answer(value);
    }

    @Override
    public void discard(AskFailure failure) {
      pending.answer(failure);
    }

    @Override
    public boolean isStored() {
      return pending.storedFor != null;
    }
  }

  /// The reply to a request that the actor has handled before. The store has this reply as soon as
  /// all earlier changes of the actor are stored.
  record Repeated(RepeatableAsk ask, Outbox outbox) implements Output {
    @Override
    public void release() {
      outbox.find(ask);
    }

    @Override
    public void discard(AskFailure failure) {
      ask.pending.release(failure);
    }
  }
}
