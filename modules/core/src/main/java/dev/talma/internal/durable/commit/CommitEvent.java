package dev.talma.internal.durable.commit;

import dev.talma.ExitReason;
import dev.talma.internal.work.CommitCondition;
import dev.talma.internal.work.OutputAwaitingCommit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Something that has happened to the commits of one actor.
public sealed interface CommitEvent {
  // --- from the actor and its outbox

  /// A unit of work has ended.
  ///
  /// @param mayWait whether the unit may wait a moment, to share the commit of a later unit
  record UnitOfWorkEnded(UnitOfWork unit, boolean mayWait) implements CommitEvent {}

  /// A unit of work has crashed. Its outputs are never sent.
  record UnitOfWorkCrashed(List<OutputAwaitingCommit> outputs) implements CommitEvent {}

  /// The actor waits for a condition. This replaces its earlier wait.
  record Awaited(CommitCondition condition, Runnable waiter) implements CommitEvent {}

  /// The actor waits for a read of the store.
  record ReadBegun() implements CommitEvent {}

  record ReadEnded() implements CommitEvent {}

  /// The actor was killed. Its ended units of work are still stored.
  record Killed() implements CommitEvent {}

  /// A run has ended, so the askers can learn why their replies were dropped.
  record RunEnded(ExitReason reason) implements CommitEvent {}

  // --- the results of the load and of commands

  /// The load has ended.
  ///
  /// @param failure null if the data are loaded
  record Loaded(@Nullable Throwable failure) implements CommitEvent {}

  /// The result of [CommitCommand.Write].
  sealed interface Answer extends CommitEvent {}

  record Stored() implements Answer {}

  record Refused(Throwable why) implements Answer {}

  /// Another actor owns the state now.
  record Lost() implements Answer {}

  /// The store has given no answer, because the system closes.
  record Failed(Throwable why) implements Answer {}

  /// The thread of [CommitCommand.StartSender] has run all its commands.
  record SenderFree() implements CommitEvent {}

  /// The result of [CommitCommand.Release].
  record Released(UnitOfWork batch) implements CommitEvent {}

  /// The result of [CommitCommand.Blame].
  ///
  /// @param attempts the unit of work that stores the failed attempts
  record Blamed(UnitOfWork attempts, Throwable why) implements CommitEvent {}

  /// The result of [CommitCommand.StartTimer].
  record TimerFired() implements CommitEvent {}
}
