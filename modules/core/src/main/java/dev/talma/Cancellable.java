package dev.talma;

import dev.talma.internal.Ties;
import java.util.Objects;

/// Cancels a timer, a monitor or a subscription.
@FunctionalInterface
public interface Cancellable {

  /// Cancels the timer, monitor or subscription. A second call does nothing. *Threading*: any
  /// thread may call this method, unless the comment of the method that returned this object says
  /// otherwise. The call does not wait.
  void cancel();

  /// {@return the same subscription, which now also ends when the calling actor restarts or ends}
  /// Use this method in libraries that offer subscriptions. Without this method, an actor that
  /// subscribes at its start would have one more subscription after each restart. If the calling
  /// thread runs no actor, the subscription does not change.
  ///
  /// @param subscription the subscription to cancel when the actor restarts or ends
  static Cancellable endingWithRun(Cancellable subscription) {
    return Ties.subscription(
        Objects.requireNonNull(subscription, "subscription"), subscription::cancel);
  }
}
