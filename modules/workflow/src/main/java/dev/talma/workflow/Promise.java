package dev.talma.workflow;

/// Something that a workflow has begun and can wait for: a [parallel step][Workflow#async], a
/// [child][Workflow#child], a [message][Workflow#message] or a [timer][Workflow#timer].
///
/// A promise does not say whether it has ended, because a replay could get another answer.
/// [Workflow#any] stores that answer.
///
/// *Threading*: only the workflow's function may use a promise, and not inside a step. Programs do
/// not implement this interface.
///
/// @param <T> the type of the result
public interface Promise<T> {
  /// Waits for the result. Each further call returns the same result.
  ///
  /// @return the result
  /// @throws StepFailedException if the step or the child has failed, or was cancelled
  T get();

  /// Cancels a parallel step or a child, unless it has ended. A running attempt is interrupted.
  /// Does not wait. Messages and timers need no cancellation.
  ///
  /// The call's undo runs at the next
  /// [Workflow#compensate()], pivot or return, even if the call succeeds after all. [#get()] of a
  /// cancelled call with an undo throws, so the function cannot use a payment that is about to be
  /// refunded. If the function has already seen the end of the call, this method does nothing.
  void cancel();
}
