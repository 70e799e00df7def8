package dev.talma.internal;

import dev.talma.ActorRef;
import dev.talma.ExitReason;
import dev.talma.internal.work.DurableWork;
import dev.talma.remote.AskFailure;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A [RepeatableRequest] in the mailbox of its receiver. The code of the receiver sees only the
/// request.
public final class DurableRequestEnvelope extends AskEnvelope {
  final DurableWork.Request work;
  private final RepeatableRequest<?> request;

  public DurableRequestEnvelope(
      RepeatableRequest<?> request, @Nullable ActorRef<?> sender, PendingAsk pending) {
    super(request.message(), sender, pending);
    this.request = request;
    this.work =
        new DurableWork.Request(
            new DurableWork.AskId(request.id(), request.idAtReceiver(), request.repeated()),
            request.nested(),
            request.caller(),
            request.request(),
            pending);
  }

  @Override
  public DurableWork work() {
    return work;
  }

  /// {@return the failure for the asker if the receiver has not taken the request} The asker of a
  /// nested ask has to know that the request has not caused the failure. No asker may take a failed
  /// start for the final refusal of its id.
  AskFailure notTaken(Object target, AskFailure failure) {
    return switch (failure) {
      case AskFailure.Stopped(Object stopped, ExitReason reason) when request.nested() ->
          new AskFailure.NoProcess(stopped, reason);
      case AskFailure.Stopped(ActorRuntime<?> stopped, ExitReason.Crashed _)
          when stopped.hasCrashedAtMessage ->
          new AskFailure.NotSent(stopped, "it has crashed at an earlier message");
      case AskFailure.Failed(Throwable notStarted) ->
          new AskFailure.NoProcess(target, ExitReason.crashed(notStarted));
      default -> failure;
    };
  }

  @Override
  AskEnvelope forwardedAs(Object other, PendingAsk ask) {
    return new DurableRequestEnvelope(carrying(other, work.callerOfForward()), sender, ask);
  }

  private RepeatableRequest<?> carrying(Object carried, Optional<String> caller) {
    return new RepeatableRequest<>(
        request.id(), work.isRepeated(), carried, request.nested(), caller, request.idAtReceiver());
  }

  // --- as an envelope to an actor on another node

  @Override
  public Kind kind() {
    return Kind.SYSTEM_MESSAGE;
  }

  @Override
  public Object message() {
    return carrying(message, request.caller());
  }
}
