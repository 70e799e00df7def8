package dev.talma.internal;

import dev.talma.ActorRef;
import org.jspecify.annotations.Nullable;

/// A [RepeatableRequest] in the mailbox of its receiver. The code of the receiver sees only the
/// request.
final class RepeatableAsk extends AskEnvelope {
  final RepeatableRequest<?> repeatable;

  /// Whether it is certain that the receiver has not handled this request before.
  final boolean isNew;

  /// Whether the next change of the receiver records this request as handled. Only the receiver
  /// uses this field.
  boolean isRecorded;

  /// Whether the store was given a reply to this request. Only the first reply counts. This field
  /// needs no lock, because the [Commits] object of the receiver writes one batch at a time.
  boolean hasStoredReply;

  RepeatableAsk(RepeatableRequest<?> request, @Nullable ActorRef<?> sender, PendingAsk pending) {
    this(request, sender, pending, !request.repeated());
  }

  private RepeatableAsk(
      RepeatableRequest<?> request,
      @Nullable ActorRef<?> sender,
      PendingAsk pending,
      boolean isNew) {
    super(request.message(), sender, pending);
    this.repeatable = request;
    this.isNew = isNew;
  }

  /// {@return this request after the store has said that the receiver has not handled it}
  Envelope foundNew() {
    return new RepeatableAsk(repeatable, sender, pending, true);
  }

  /// Returns whether a full mailbox accepts the request. The result is true if the request comes
  /// back to the mailbox after the actor has looked for it in the store.
  @Override
  boolean isExempt() {
    return isNew && repeatable.repeated();
  }

  @Override
  AskEnvelope forwardedAs(Object request) {
    return new RepeatableAsk(
        new RepeatableRequest<>(repeatable.id(), repeatable.repeated(), request), sender, pending);
  }

  // --- as a parcel to an actor on another node

  @Override
  public Kind kind() {
    return Kind.SYSTEM_MESSAGE;
  }

  @Override
  public Object message() {
    return repeatable;
  }
}
