package dev.talma.internal;

import dev.talma.ActorRef;
import dev.talma.Done;
import dev.talma.TalmaException;
import dev.talma.durable.ActorId;
import dev.talma.durable.StoredMessage;
import dev.talma.remote.AskFailure;
import dev.talma.spi.Tracing.Trace;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A message from a durable actor to a named actor. The store keeps the message until the receiver
/// has handled it. If the receiver cannot be reached, the message is sent again.
final class Mail implements Output {
  final ActorId to;
  final Object message;
  private final ActorRef<?> target;
  private final ActorRuntime<?> sender;
  private final Trace trace;

  /// The message as the store keeps it; null until it is stored.
  private @Nullable StoredMessage stored;

  /// The outbox that gets the confirmation. If the sender restarts, this is the outbox of its new
  /// run. Guarded by the lock of this object.
  private Outbox from;

  private boolean done;

  Mail(Outbox from, ActorRuntime<?> sender, ActorRef<?> target, ActorId to, Object message) {
    this.from = from;
    this.sender = sender;
    this.target = target;
    this.to = to;
    this.message = message;
    this.trace = Instruments.current(sender.system);
  }

  /// {@return the message as the store keeps it}
  StoredMessage store(long number, Instant now, String text) {
    StoredMessage made = new StoredMessage(number, to, now, text);
    stored = made;
    return made;
  }

  void wasStored(StoredMessage before) {
    stored = before;
  }

  boolean isNumbered() {
    return stored != null;
  }

  long number() {
    return Objects.requireNonNull(stored).number();
  }

  /// Called when the sender has restarted. The confirmation then goes to the sender's new outbox.
  ///
  /// @return false if the message was confirmed already
  synchronized boolean adopt(Outbox sender) {
    from = sender;
    return !done;
  }

  @Override
  public void release() {
    if (!from().joinPostponed(this)) {
      send(false);
    }
  }

  @Override
  public boolean isStored() {
    return true;
  }

  @Override
  public void discard(AskFailure failure) {} // nobody waits for an answer

  private synchronized Outbox from() {
    return from;
  }

  /// @param repeated whether the receiver may already have got the message
  void send(boolean repeated) {
    var delivery = new Delivery<>(from().idOf(number()), repeated, message);
    var confirmation = new Confirmation(delivery);
    try {
      // look up the receiver again, because the first reference may lead to an ended actor
      ActorRef<?> present = repeated ? sender.system.typedActors().refer(to) : target;
      AbstractActorRef<?> receiver = AbstractActorRef.of(present);
      receiver.deliver(
          receiver == sender
              ? Delivered.toItself(delivery, receiver, confirmation)
              : Delivered.ofSystem(delivery, sender, confirmation));
    } catch (TalmaException notSent) {
      boolean _ = confirmation.complete(new AskFailure.Refused(notSent));
    }
  }

  private void handled() {
    Outbox told;
    synchronized (this) {
      done = true;
      told = from;
    }
    told.confirm(number());
  }

  /// Waits until the receiver has handled the message, without a time limit.
  private final class Confirmation extends PendingAsk {
    Confirmation(Delivery<?> delivery) {
      super(sender.system, Runner.currentCell(), delivery, target, Long.MAX_VALUE);
      trace = Mail.this.trace;
    }

    @Override
    void completed() {
      Object result = Objects.requireNonNull(outcome());
      if (result instanceof Done || result instanceof AskFailure.Failed) {
        handled();
      } else {
        from().postpone(Mail.this);
      }
    }
  }
}
