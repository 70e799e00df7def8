package dev.talma.internal;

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
}
