package dev.talma.internal;

import dev.talma.MailboxFullException;
import dev.talma.SystemClosedException;
import dev.talma.plumbing.SafeToString;
import dev.talma.remote.AskFailure;
import java.util.Objects;
import java.util.stream.Stream;

/// Passes on the outcome of a request with an id that a durable actor has forwarded. The actor gets
/// the outcome, too, and stores it.
final class ForwardedAsk extends PendingAsk {
  private final ActorCell<?> forwarder;
  private final DurableRequestEnvelope original;

  ForwardedAsk(ActorCell<?> forwarder, DurableRequestEnvelope original, Object target) {
    super(
        forwarder.system,
        forwarder,
        original.pending.request,
        target,
        original.pending.nanosLeft());
    this.trace = original.pending.trace;
    this.forwarder = forwarder;
    this.original = original;
  }

  /// Nodes report these exceptions in the same frame as a refusal of the program. An exception of
  /// another node shows its class only in its text.
  private static boolean isOfWire(Throwable cause) {
    return Stream.of(
            "dev.talma.codec.",
            "dev.talma.cluster.",
            SystemClosedException.class.getName(),
            MailboxFullException.class.getName())
        .anyMatch(SafeToString.of(cause)::startsWith);
  }

  @Override
  void onCompleted() {
    Object outcome = Objects.requireNonNull(outcome());
    boolean isOfWire = outcome instanceof AskFailure.Failed(Throwable cause) && isOfWire(cause);
    forwarder.deliver(
        new SignalEnvelope.Relayed(
            original.work, isOfWire ? new AskFailure.NotAnswered(asked) : outcome));
    if (outcome instanceof AskFailure failure && !(failure instanceof AskFailure.Failed)) {
      original.pending.release(failure);
    } else {
      original.pending.answer(outcome);
    }
  }
}
