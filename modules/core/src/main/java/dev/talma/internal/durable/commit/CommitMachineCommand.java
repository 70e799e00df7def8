package dev.talma.internal.durable.commit;

import dev.talma.ExitReason;
import dev.talma.internal.work.OutputAwaitingCommit;
import java.util.List;

/// Something that the caller of [CommitStateMachine#on] has to do, in the order of its list.
public sealed interface CommitMachineCommand {
  /// Store a batch. If it has no change, only check that the actor still owns its state.
  record Write(UnitOfWork batch) implements CommitMachineCommand {}

  /// Start the *sender*: a thread that reports [CommitMachineEvent.SenderFree] until [StopSender].
  record StartSender() implements CommitMachineCommand {}

  record StopSender() implements CommitMachineCommand {}

  /// Send the outputs of a stored batch. Only the sender gets this command, which keeps the order.
  record Release(UnitOfWork batch) implements CommitMachineCommand {}

  /// Send the outputs of a unit of work that needs no store. Only the actor gets this command.
  record Bypass(UnitOfWork unit) implements CommitMachineCommand {}

  /// Count a failed attempt for the messages and reminders of a rejected unit of work.
  record Blame(UnitOfWork refused, Throwable why) implements CommitMachineCommand {}

  /// Discard the outputs of an internal unit of work that is not stored.
  record Abandon(UnitOfWork unit) implements CommitMachineCommand {}

  /// Discard outputs of the actor's code.
  ///
  /// @param isLost whether another actor owns the state now
  record Discard(List<OutputAwaitingCommit> outputs, ExitReason reason, boolean isLost)
      implements CommitMachineCommand {}

  /// Let the actor end its run, because no further unit of work is stored.
  record EndRun() implements CommitMachineCommand {}

  /// Set the timer for the units of work that wait for a later unit.
  record StartTimer() implements CommitMachineCommand {}

  /// End the wait of the actor.
  record Wake(Runnable waiter) implements CommitMachineCommand {}
}
