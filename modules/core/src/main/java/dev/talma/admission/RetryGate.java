package dev.talma.admission;

import java.time.Duration;
import java.util.Set;

/// The [retry lanes][dev.talma.durable.RetryLanes] of one type in one system. No method waits: a
/// retry that cannot start goes back to the store, and asks again when it is invited or its time is
/// over.
///
/// *Threading*: any thread.
public interface RetryGate {
  /// The `attemptsLeft` of a retry that starts at once, and still counts as running.
  int AT_ONCE = Integer.MAX_VALUE;

  /// {@return whether a retry starts now}
  ///
  /// @param name the name of its actor
  /// @param id a text that is the same when the retry asks again
  /// @param attemptsLeft how many attempts may follow this one
  /// @param invite tells the retry that it should ask again. It must not wait
  Answer enter(String name, String id, int attemptsLeft, Runnable invite);

  /// {@return the ids of the retries of an actor that should ask again}
  ///
  /// @param name the name of the actor
  Set<String> invited(String name);

  /// Forgets a retry that will not ask again, for example after a cancellation.
  ///
  /// @param name the name of its actor
  /// @param id its id
  void withdraw(String name, String id);

  /// The result of [#enter].
  sealed interface Answer {}

  /// The lane is full.
  ///
  /// @param atMost when the retry has to ask again, if it gets no invitation
  record Wait(Duration atMost) implements Answer {}

  /// The retry counts as running until its end.
  non-sealed interface Running extends Answer {
    /// What a first attempt has in place of a lane.
    Running NONE = _ -> {};

    /// Frees the lane. Only the first call counts.
    ///
    /// @param hasSucceeded whether the attempt has succeeded
    void end(boolean hasSucceeded);
  }
}
