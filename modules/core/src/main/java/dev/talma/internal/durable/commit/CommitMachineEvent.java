package dev.talma.internal.durable.commit;

import dev.talma.ExitReason;
import dev.talma.internal.work.DurableActorWaitCondition;
import dev.talma.internal.work.OutputAwaitingCommit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Something that has happened to the commits of one actor.
public sealed interface CommitMachineEvent {
  // --- from the actor and its outbox

  /// A unit of work has ended.
  ///
  /// @param mayWait whether the unit may wait a moment, to share the commit of a later unit
  record UnitOfWorkEnded(UnitOfWork unit, boolean mayWait) implements CommitMachineEvent {}

  /// A unit of work has crashed. Its outputs are never sent.
  record UnitOfWorkCrashed(List<OutputAwaitingCommit> outputs) implements CommitMachineEvent {}

  /// The actor waits for a condition. This replaces its earlier wait.
  record Awaited(DurableActorWaitCondition condition, Runnable waiter)
      implements CommitMachineEvent {}

  /// The actor waits for a read of the store.
  record ReadBegun() implements CommitMachineEvent {}

  record ReadEnded() implements CommitMachineEvent {}

  /// The actor was killed. Its ended units of work are still stored.
  record Killed() implements CommitMachineEvent {}

  /// A run has ended, so the askers can learn why their replies were dropped.
  record RunEnded(ExitReason reason) implements CommitMachineEvent {}

  // --- the results of the load and of commands

  /// The load has ended.
  ///
  /// @param failure null if the data are loaded
  record Loaded(@Nullable Throwable failure) implements CommitMachineEvent {}

  /// The result of [CommitMachineCommand.Write].
  sealed interface Answer extends CommitMachineEvent {}

  record Stored() implements Answer {}

  record Refused(Throwable why) implements Answer {}

  /// Another actor owns the state now.
  record Lost() implements Answer {}

  /// The store has given no answer, because the system closes.
  record Failed(Throwable why) implements Answer {}

  /// The thread of [CommitMachineCommand.StartSender] has run all its commands.
  record SenderFree() implements CommitMachineEvent {}

  /// The result of [CommitMachineCommand.Release].
  record Released(UnitOfWork batch) implements CommitMachineEvent {}

  /// The result of [CommitMachineCommand.Blame].
  ///
  /// @param attempts the unit of work that stores the failed attempts
  record Blamed(UnitOfWork attempts, Throwable why) implements CommitMachineEvent {}

  /// The result of [CommitMachineCommand.StartTimer].
  record TimerFired() implements CommitMachineEvent {}
}
