package dev.talma.internal;

import dev.talma.ActorRef;
import dev.talma.ExitReason;
import dev.talma.remote.AskFailure;
import dev.talma.remote.PendingReply;
import dev.talma.spi.Tracing.Trace;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A [Delivery] in the mailbox of its receiver. The code of the receiver sees only the message.
final class Delivered extends Envelope {
  final Delivery<?> delivery;
  final PendingAsk pending;

  /// True if the receiver has certainly not handled this message yet. Either the message is sent
  /// for the first time, or the receiver's store has no record of the message.
  final boolean isNew;

  /// Whether the receiver has already marked this message as handled in its next change for the
  /// store. Only the receiver uses this field.
  boolean isRecorded;

  /// Whether even a full mailbox accepts the message. True if the message was in the mailbox
  /// before, or if the receiver itself has sent the message.
  private final boolean isExempt;

  private Delivered(
      Delivery<?> delivery,
      @Nullable ActorRef<?> sender,
      PendingAsk pending,
      boolean isNew,
      boolean isExempt) {
    super(delivery.message(), sender);
    this.delivery = delivery;
    this.pending = pending;
    this.isNew = isNew;
    this.isExempt = isExempt;
  }

  /// {@return an envelope for a system request}
  static Envelope ofSystem(Object request, @Nullable ActorRef<?> sender, PendingAsk pending) {
    return switch (request) {
      case Delivery<?> delivery ->
          new Delivered(delivery, sender, pending, !delivery.repeated(), false);
      case RepeatableRequest<?> repeatable -> new RepeatableAsk(repeatable, sender, pending);
      default -> new AskEnvelope.OfSystem(request, sender, pending);
    };
  }

  /// {@return an envelope for a message that a durable actor sends to itself}
  static Envelope toItself(Delivery<?> delivery, ActorRef<?> sender, PendingAsk pending) {
    return new Delivered(delivery, sender, pending, !delivery.repeated(), true);
  }

  /// {@return a copy of this envelope with [#isNew] set} Called when the store has no record that
  /// the receiver has handled the message.
  Envelope foundNew() {
    return new Delivered(delivery, sender, pending, true, true);
  }

  @Override
  boolean isExempt() {
    return isExempt;
  }

  @Override
  public void taken() {
    pending.requestTaken();
  }

  @Override
  @Nullable EventTrail trail() {
    return pending.trail;
  }

  @Override
  Trace trace() {
    return pending.trace;
  }

  /// {@return the failure that the sender gets} Called when the run of the receiver has ended while
  /// the receiver was handling the message. If the message has crashed the receiver, the message is
  /// not delivered again. If the receiver was killed, the message is delivered again.
  ///
  /// @param otherwise the result if the receiver has not crashed
  static AskFailure failure(Envelope envelope, ExitReason reason, AskFailure otherwise) {
    return envelope instanceof Delivered && reason instanceof ExitReason.Crashed(Throwable cause)
        ? new AskFailure.Failed(cause)
        : otherwise;
  }

  // --- as a parcel to an actor on another node

  @Override
  public Kind kind() {
    return Kind.SYSTEM_MESSAGE;
  }

  @Override
  public Object message() {
    return delivery;
  }

  @Override
  public Optional<PendingReply> ask() {
    return Optional.of(pending);
  }
}
