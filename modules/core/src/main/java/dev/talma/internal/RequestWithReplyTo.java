package dev.talma.internal;

import dev.talma.ActorRef;
import dev.talma.Request;
import dev.talma.internal.support.StackReserve;
import dev.talma.remote.AskFailure;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A request whose reply goes to a reference that the sender has given. No thread waits for the
/// reply, so the request has no deadline, and a failure is dropped.
final class RequestWithReplyTo extends PendingAsk {
  private final AbstractActorRef<?> replies;

  RequestWithReplyTo(
      LocalSystem system,
      @Nullable ActorCell<?> sender,
      Object request,
      Object asked,
      AbstractActorRef<?> replies) {
    super(system, sender, request, asked, Long.MAX_VALUE);
    this.trace = Telemetry.current(system);
    this.replies = replies;
  }

  static <M, R> void send(
      AbstractActorRef<M> target, Request<M, R> request, ActorRef<? super R> replies) {
    StackReserve.require(3);
    AbstractActorRef.requireMessage(target, request);
    RequestTypeArguments.of(request).check(request);
    AbstractActorRef<?> taker = AbstractActorRef.of(Objects.requireNonNull(replies, "replies"));
    ActorCell<?> self = ActorThreadLookup.currentCell();
    Object sent = target.handedOver(self, request);
    var pending = new RequestWithReplyTo(target.system, self, sent, target, taker);
    target.requestFrom(self, new AskEnvelope(sent, self, pending));
  }

  @Override
  void onCompleted() {
    Object reply = Objects.requireNonNull(outcome());
    if (!(reply instanceof AskFailure)) {
      ActorCell<?> self = ActorThreadLookup.currentCell();
      replies.deliverOrDrop(Envelope.sent(replies, reply, self, self, false));
    }
  }
}
