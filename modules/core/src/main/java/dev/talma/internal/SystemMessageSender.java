package dev.talma.internal;

import dev.talma.ActorRef;
import dev.talma.plumbing.SystemMessage;
import dev.talma.plumbing.SystemRequest;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/// Sends system messages: the runtime's part of [dev.talma.plumbing.SystemMessages].
public final class SystemMessageSender {
  private SystemMessageSender() {}

  /// Sends a system message.
  public static void send(ActorRef<?> target, SystemMessage message) {
    AbstractActorRef<?> to = AbstractActorRef.of(target);
    ActorCell<?> self = ActorThreadLookup.currentCell();
    to.sendFrom(self, self, AbstractActorRef.requireMessage(to, message), true);
  }

  /// Sends a system request and waits for the reply.
  public static <R> R ask(ActorRef<?> target, SystemRequest<R> request, Duration timeout) {
    return Asks.blocking(AbstractActorRef.of(target), request, timeout);
  }

  /// Sends a system request and does not wait.
  public static <R> CompletableFuture<R> askAsync(
      ActorRef<?> target, SystemRequest<R> request, Duration timeout) {
    return Asks.async(AbstractActorRef.of(target), request, timeout);
  }
}
