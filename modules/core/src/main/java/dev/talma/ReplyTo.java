package dev.talma;

import java.time.Duration;
import java.util.Optional;

/// Replies to one request, later and on any thread. While an actor handles the request, it gets
/// this object from [Context#deferReply(Request)]. The asker waits until it gets the reply, until
/// its timeout is over, or until the asked actor ends, crashes or restarts.
///
/// *Threading*: any thread and any actor may use this object. The first reply counts. Only the
/// first reply reaches the asker; later replies are dropped and counted.
///
/// @param <R> the type of the reply
public interface ReplyTo<R> {

  /// Replies to the request, and does not wait. If the asker has stopped waiting, the reply is
  /// dropped and counted.
  ///
  /// @param value the reply
  void reply(R value);

  /// Fails the ask: the asker gets a [RequestFailedException] with this cause. If the request was
  /// sent with [ActorRef#send(Request, ActorRef)], there is no asker, and this method sends
  /// nothing.
  ///
  /// @param cause why there is no reply
  void fail(Throwable cause);

  /// [Replies][#reply(Object)] with the value of a result, or [fails][#fail(Throwable)] the ask
  /// with the cause of the result.
  ///
  /// @param result the result, such as the result of [Context#async(java.util.concurrent.Callable,
  ///   java.util.function.Function)]
  default void complete(TaskResult<? extends R> result) {
    switch (result) {
      case TaskResult.Success<? extends R> success -> reply(success.value());
      case TaskResult.Failure<? extends R> failure -> fail(failure.cause());
    }
  }

  /// {@return whether a reply can still reach the asker} False after the first reply, and after the
  /// asker has stopped waiting.
  boolean isOpen();

  /// {@return how long the asker still waits; zero if the asker has stopped waiting; empty if the
  /// request was sent without an ask}
  Optional<Duration> timeLeft();
}
