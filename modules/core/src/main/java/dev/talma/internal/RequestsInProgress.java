package dev.talma.internal;

import dev.talma.ActorRef;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Answers questions about the requests that an actor is handling. An actor handles at most two messages
/// at a time: [ActorRuntime#current], and [ActorRuntime#received] from a selective receive.
final class RequestsInProgress {
  private RequestsInProgress() {}

  /// {@return the envelope with this message object; null if the actor is not handling this object}
  ///
  /// If two senders have sent the same object, the actor may be handling two envelopes with this
  /// object. The method then returns the envelope that comes first in this order:
  ///
  /// 1. a request that the actor has not replied to, deferred or forwarded;
  /// 2. a message without an ask;
  /// 3. any other request.
  ///
  /// If both envelopes have the same place in this order, the method returns the later envelope.
  static @Nullable Envelope find(ActorRuntime<?> cell, Object message) {
    Envelope last =
        cell.received != null && cell.received.message == message ? cell.received : null;
    Envelope first = cell.current != null && cell.current.message == message ? cell.current : null;
    return claim(first) > claim(last) ? first : last;
  }

  /// Whether the actor is handling the request of an ask, and has neither replied, nor deferred the
  /// reply, nor forwarded the request. Another thread may call this while the actor is blocked.
  static boolean handles(ActorRuntime<?> cell, PendingAsk ask) {
    return isOpen(cell.received, ask) || isOpen(cell.current, ask);
  }

  /// Whether the actor is handling a matching request whose asker still waits, or has one in its
  /// mailbox. Another thread may call this while the actor is blocked.
  static boolean has(ActorRuntime<?> cell, Predicate<AskEnvelope> matches) {
    List<AskEnvelope> open = new ArrayList<>();
    Predicate<@Nullable Envelope> collect =
        each -> {
          if (each instanceof AskEnvelope asked && asked.isOpen() && asked.pending.isOpen()) {
            open.add(asked);
          }
          return false;
        };
    boolean _ =
        collect.test(cell.received) || collect.test(cell.current) || cell.inbox.has(collect);
    for (Envelope each = cell.front; each != null; each = each.next) {
      boolean _ = collect.test(each);
    }
    // `matches` may look up a name, so it must not run under the lock of the inbox
    return open.stream().anyMatch(matches);
  }

  private static boolean isOpen(@Nullable Envelope envelope, PendingAsk ask) {
    return envelope instanceof AskEnvelope asked && asked.pending == ask && asked.isOpen();
  }

  private static int claim(@Nullable Envelope envelope) {
    return switch (envelope) {
      case null -> 0;
      case AskEnvelope ask -> ask.isOpen() ? 3 : 1;
      default -> 2;
    };
  }

  /// {@return the longest timeout, in nanoseconds, of an ask that the actor makes now} If the actor
  /// is handling a request, its own ask ends at the latest with the timeout of that request,
  /// unless the actor keeps its ask timeouts.
  static long nanosLeft(ActorRuntime<?> cell) {
    long left = Math.min(nanosLeft(cell.received), nanosLeft(cell.current));
    return left == Long.MAX_VALUE || cell.blueprint().ownAskTimeouts() ? Long.MAX_VALUE : left;
  }

  /// Describes a caller for an error. It keeps no request in memory, so asks form no chain.
  record Caller(@Nullable ActorRef<?> sender, Object asked, Class<?> request) {
    @Override
    public String toString() {
      return "%s that asked %s for %s"
          .formatted(
              sender == null ? "the caller" : "the actor " + sender, asked, request.getName());
    }
  }

  /// {@return the caller whose deadline an ask has inherited; null if the ask has its own timeout}
  static @Nullable Caller limiting(@Nullable ActorCell<?> asker, PendingAsk inner) {
    if (!(asker instanceof ActorRuntime<?> cell) || cell.blueprint().ownAskTimeouts()) {
      return null;
    }
    Caller found = ifLimiting(cell.received, inner);
    return found != null ? found : ifLimiting(cell.current, inner);
  }

  private static @Nullable Caller ifLimiting(@Nullable Envelope envelope, PendingAsk inner) {
    if (!(envelope instanceof AskEnvelope outer) || outer.duty == AskEnvelope.Duty.ANSWERED) {
      return null;
    }
    boolean limits =
        inner.timeoutNanos <= 0
            ? outer.nanosLeft() == 0
            : inner.deadline - outer.pending.deadline >= 0
                && (outer.pending.outcome() == null || outer.pending.isAbandoned());
    return limits ? new Caller(outer.sender, outer.pending.asked, outer.message.getClass()) : null;
  }

  private static long nanosLeft(@Nullable Envelope envelope) {
    return envelope instanceof AskEnvelope ask ? ask.nanosLeft() : Long.MAX_VALUE;
  }
}
