package dev.talma;

import dev.talma.internal.HandoffDelay;
import dev.talma.plumbing.RejectedCalls;
import java.util.Objects;
import java.util.concurrent.Callable;

/// The result of work that an actor has started in the background.
///
/// @param <R> the type of the value
/// @see Context#async(java.util.concurrent.Callable, java.util.function.Function)
public sealed interface TaskResult<R> {

  /// The work has returned a value.
  ///
  /// @param value the value
  /// @param <R> the type of the value
  record Success<R>(R value) implements TaskResult<R> {
    /// Rejects null.
    public Success {
      Objects.requireNonNull(value, "value");
    }
  }

  /// The work has failed.
  ///
  /// @param reason [ExitReason.Crashed] with the exception, or the reason why the work was stopped
  /// @param <R> the type of the value after a success
  record Failure<R>(ExitReason reason) implements TaskResult<R> {

    /// {@return whether Talma has interrupted the work, because the node closes or has lost its
    /// lease} The work itself has not failed then, so the actor can begin it again.
    public boolean isCutOff() {
      return HandoffDelay.isCutOff(reason);
    }

    /// {@return the exception of the work; if the work was stopped or killed, an exception that
    /// says so}
    public Throwable cause() {
      return reason
          .failure()
          .orElseGet(
              () -> new IllegalStateException("The work has not ended by itself: " + reason));
    }
  }

  /// {@return the result of work that this method does at once, on the calling thread} An exception
  /// becomes a failure. An `Error` is thrown.
  ///
  /// @param work the work; a null result is a failure
  /// @param <R> the type of the value
  static <R> TaskResult<R> of(Callable<? extends R> work) {
    try {
      return new Success<>(
          Objects.requireNonNull(RejectedCalls.around(work::call), "the result of the work"));
    } catch (Exception e) {
      return new Failure<>(ExitReason.crashed(e));
    }
  }

  /// {@return the value}
  ///
  /// @throws IllegalStateException if the work has failed; the cause is the exception of the work,
  ///   if there is one
  default R orThrow() {
    return switch (this) {
      case Success<R>(R value) -> value;
      case Failure<R>(ExitReason reason) ->
          throw new IllegalStateException(
              "The work has failed: " + reason, reason.failure().orElse(null));
    };
  }
}
