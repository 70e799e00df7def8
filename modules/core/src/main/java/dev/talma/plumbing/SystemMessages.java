package dev.talma.plumbing;

import dev.talma.ActorRef;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/// Sends system messages to actors.
///
/// *Threading*: any thread.
public final class SystemMessages {
  private SystemMessages() {}

  /// Sends a message to the behaviour that an actor is built on.
  ///
  /// @param target the actor
  /// @param message the message
  /// @throws NullPointerException if the message is null
  /// @throws dev.talma.MailboxFullException if the actor's mailbox is full and rejects the message
  public static void send(ActorRef<?> target, SystemMessage message) {
    dev.talma.internal.SystemMessageSender.send(target, message);
  }

  /// Asks the behaviour that an actor is built on, and waits for the reply, as
  /// [ActorRef#ask(dev.talma.Request)] does.
  ///
  /// @param target the actor
  /// @param request the request
  /// @param timeout the longest wait; positive
  /// @param <R> the type of the reply
  /// @return the reply
  /// @throws IllegalArgumentException if the timeout is not positive
  /// @throws dev.talma.AskException as for [ActorRef#ask(dev.talma.Request)]. If the actor takes no
  ///   system messages, the exception is a [dev.talma.RequestFailedException] with an
  ///   [UnsupportedOperationException] as its cause
  public static <R> R ask(ActorRef<?> target, SystemRequest<R> request, Duration timeout) {
    return dev.talma.internal.SystemMessageSender.ask(target, request, timeout);
  }

  /// As [#ask(ActorRef, SystemRequest, Duration)], but does not wait. See
  /// [ActorRef#askAsync(dev.talma.Request)].
  ///
  /// @param target the actor
  /// @param request the request
  /// @param timeout the longest wait; positive
  /// @param <R> the type of the reply
  /// @return the future reply
  /// @throws IllegalArgumentException if the timeout is not positive
  public static <R> CompletableFuture<R> askAsync(
      ActorRef<?> target, SystemRequest<R> request, Duration timeout) {
    return dev.talma.internal.SystemMessageSender.askAsync(target, request, timeout);
  }
}
