package dev.talma.internal;

import dev.talma.AskException;
import dev.talma.ExitReason;
import dev.talma.Request;
import dev.talma.TalmaException;
import dev.talma.durable.ActorId;
import dev.talma.remote.AskFailure;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// An ask that sends its request again if the node of the actor is lost, or if the actor ends
/// before it replies. The request has an id, so the actor handles it only once.
final class RepeatingAsk {
  private static final int LONGEST_ID = 255;
  private static final long FIRST_PAUSE = Duration.ofMillis(20).toNanos();
  private static final long LONGEST_PAUSE = Duration.ofSeconds(1).toNanos();

  private final LocalSystem system;
  private final ActorId actor;
  private final String id;

  /// The ask of the last try; null before the first try.
  private @Nullable PendingAsk last;

  private RepeatingAsk(LocalSystem system, ActorId actor, String id) {
    this.system = system;
    this.actor = actor;
    this.id = id;
  }

  static <R> R of(AbstractActorRef<?> target, String id, Request<?, R> request, Duration timeout) {
    StackReserve.require(2);
    Objects.requireNonNull(id, "requestId");
    RequestShape.of(Objects.requireNonNull(request, "request")).check(request);
    long nanos = Nanos.positive(timeout, "The timeout of an ask");
    if (id.isEmpty() || id.length() > LONGEST_ID) {
      throw new IllegalArgumentException(
          "The id of a request has 1 to 255 characters, and this one has " + id.length());
    }
    ActorId actor = target.system.typedActors().durable(target);
    if (actor == null) {
      throw new IllegalArgumentException(
          target
              + " is not durable, so it cannot remember the request "
              + request.getClass().getName()
              + "; nothing was sent. Call durable() on its ActorType, and get the reference from"
              + " system.actor(type, name)");
    }
    return new RepeatingAsk(target.system, actor, id).ask(request, nanos);
  }

  private <R> R ask(Request<?, R> request, long nanos) {
    long end = System.nanoTime() + nanos;
    long pause = FIRST_PAUSE;
    while (true) {
      long left = Math.max(1, end - System.nanoTime());
      try {
        // look up the actor again, because the first reference may lead to an ended actor
        AbstractActorRef<?> present = AbstractActorRef.of(system.typedActors().resolve(actor));
        return Asks.blocking(present, request, Duration.ofNanos(left), this::envelope);
      } catch (AskException failure) {
        if (!isWorthAnotherTry() || end - System.nanoTime() <= pause) {
          throw failure;
        }
      } catch (TalmaException notSent) { // the system is closed
        throw AskException.of(notSent);
      }
      Dispatcher.aboutToBlock();
      LockSupport.parkNanos(this, pause); // an interrupt ends the next try
      pause = Math.min(2 * pause, LONGEST_PAUSE);
    }
  }

  private AskEnvelope envelope(Object request, @Nullable ActorCell<?> asker, PendingAsk ask) {
    last = ask;
    return new RepeatableAsk(new RepeatableRequest<>(id, true, request), asker, ask);
  }

  /// Whether another try may get a reply.
  private boolean isWorthAnotherTry() {
    return last != null
        && switch (last.outcome()) {
          case AskFailure.NodeLost _ -> true;
          case AskFailure.NotSent _ -> true;
          case AskFailure.HandledBefore _ -> true;
          case AskFailure.Stopped(_, ExitReason reason) -> !(reason instanceof ExitReason.Crashed);
          case AskFailure.NoProcess(_, ExitReason reason) ->
              !(reason instanceof ExitReason.Crashed);
          case null, default -> false;
        };
  }
}
