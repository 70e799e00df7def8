package dev.talma.internal;

import dev.talma.ActorRef;
import dev.talma.internal.work.DurableWork;
import dev.talma.internal.work.StoredMessageTransport;
import dev.talma.plumbing.Cast;
import dev.talma.remote.PendingReply;
import dev.talma.spi.Tracing.Trace;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A stored message in the mailbox of its receiver. The code of the receiver sees only the message.
final class DurableMessageEnvelope extends Envelope {
  final DurableWork.Message work;
  final PendingAsk pending;
  private final Delivery<?> delivery;

  /// Whether even a full mailbox accepts the message, because the receiver itself has sent it.
  private final boolean isExempt;

  DurableMessageEnvelope(
      Delivery<?> delivery,
      @Nullable ActorRef<?> sender,
      PendingAsk pending,
      boolean isCast,
      boolean isExempt) {
    super(isCast ? new StoredCast(delivery.message()) : delivery.message(), sender);
    this.delivery = delivery;
    this.pending = pending;
    this.isExempt = isExempt;
    this.work =
        new DurableWork.Message(
            new StoredMessageTransport.Header(
                delivery.id(), delivery.after(), delivery.repeated(), delivery.retries()),
            pending);
  }

  private record StoredCast(Object carried) implements Cast {}

  @Override
  boolean isSystem() {
    return message instanceof StoredCast;
  }

  @Override
  public DurableWork work() {
    return work;
  }

  @Override
  public boolean isExempt() {
    return isExempt;
  }

  @Override
  public void onTaken() {
    pending.onRequestTaken();
  }

  @Override
  @Nullable MessageEventTrail trail() {
    return pending.trail;
  }

  @Override
  public Trace trace() {
    return pending.trace;
  }

  // --- as an envelope to an actor on another node

  @Override
  public Kind kind() {
    return Kind.SYSTEM_MESSAGE;
  }

  @Override
  public Object message() {
    var copy =
        new Delivery<>(
            delivery.id(),
            work.isRepeated(),
            delivery.message(),
            delivery.after(),
            delivery.retries());
    return isSystem() ? new CastDelivery<>(copy) : copy;
  }

  @Override
  public Optional<PendingReply> ask() {
    return Optional.of(pending);
  }
}
