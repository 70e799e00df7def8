package dev.talma.internal.durable.commit;

import dev.talma.ExitReason;
import dev.talma.internal.work.DurableActorWaitCondition;
import dev.talma.internal.work.OutputAwaitingCommit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The commits of one actor, from one load of its state on, as a state machine. The same events
/// always give the same commands, and this class runs none of them.
///
/// One *batch* of units of work is stored at a time. All units that end meanwhile share the next
/// batch. If the store rejects a batch with stored work, the batch is halved until the rejected
/// unit is alone. So only the attempt of that unit counts as failed.
///
/// - No output is sent before its unit is stored, and outputs are sent in their order.
/// - Each output is either released or discarded, once.
/// - After a rejected unit, no later unit is stored.
///
/// *Threading*: one event at a time.
public final class CommitStateMachine {
  /// The limit for the units of work and outputs that wait for the store: see
  /// [DurableActorWaitCondition#ROOM].
  public static final int MOST_WAITING = UnitOfWorkQueue.MOST_WAITING;

  private enum Phase {
    LOADING,
    OPEN,
    /// The failed attempts of a rejected unit of work are being stored. Before that is done, the
    /// actor must not load its state again.
    REFUSING,
    FAILED,
    LOST
  }

  private final boolean isShared;
  private final UnitOfWorkQueue batcher = new UnitOfWorkQueue();

  /// Outputs that are never sent, because their unit of work has crashed or was not stored.
  private final List<OutputAwaitingCommit> dropped = new ArrayList<>();

  private Phase phase = Phase.LOADING;

  /// The reason for the phases `REFUSING` and `FAILED`.
  private @Nullable Throwable cause;

  /// The answer of the store that waits for the sender.
  private CommitMachineEvent.@Nullable Answer answer;

  private CommitMachineEvent.@Nullable Awaited awaited;
  private boolean hasSender;
  private boolean hasTimer;
  private boolean hasDroppedUnreported;
  private int reads;

  /// @param isShared whether another process may take the state over. If so, even a unit of work
  ///   without a change has to ask the store
  public CommitStateMachine(boolean isShared) {
    this.isShared = isShared;
  }

  /// Takes an event. {@return what has to be done now}
  public List<CommitMachineCommand> on(CommitMachineEvent event) {
    List<CommitMachineCommand> commands = new ArrayList<>(0);
    switch (event) {
      case CommitMachineEvent.UnitOfWorkEnded(UnitOfWork unit, boolean mayWait) ->
          add(unit, mayWait, commands);
      case CommitMachineEvent.SenderFree() -> takeAnswer(commands);
      case CommitMachineEvent.Answer given -> {
        answer = given;
        if (!hasSender) {
          hasSender = true;
          commands.add(new CommitMachineCommand.StartSender());
        }
      }
      case CommitMachineEvent.Released(UnitOfWork batch) -> {
        batcher.released(batch);
        if (phase == Phase.REFUSING) {
          end(Phase.FAILED, cause, commands);
        }
      }
      case CommitMachineEvent.Awaited wait -> {
        awaited = wait;
        if (!has(wait.condition())) {
          flush(commands);
        }
      }
      case CommitMachineEvent.TimerFired() -> {
        hasTimer = false;
        flush(commands);
      }
      case CommitMachineEvent.ReadBegun() -> reads++;
      case CommitMachineEvent.ReadEnded() -> reads--;
      case CommitMachineEvent.Loaded loaded -> {
        cause = loaded.failure();
        phase = cause == null ? Phase.OPEN : Phase.FAILED;
      }
      case CommitMachineEvent.Blamed(UnitOfWork attempts, Throwable why) -> {
        dropUnits(Phase.REFUSING, why, commands);
        batcher.add(attempts);
        flush(commands);
      }
      case CommitMachineEvent.UnitOfWorkCrashed(List<OutputAwaitingCommit> outputs) ->
          dropped.addAll(outputs);
      case CommitMachineEvent.RunEnded(ExitReason reason) -> discardDropped(reason, commands);
      case CommitMachineEvent.Killed() -> {}
    }
    if (awaited != null
        && (has(awaited.condition()) || event instanceof CommitMachineEvent.Killed)) {
      commands.add(new CommitMachineCommand.Wake(awaited.waiter()));
      awaited = null;
    }
    return commands;
  }

  private void add(UnitOfWork unit, boolean mayWait, List<CommitMachineCommand> commands) {
    if (phase != Phase.OPEN) {
      drop(unit, commands);
    } else if (!isShared && !unit.isInternal() && !unit.hasChange() && isSettled()) {
      commands.add(new CommitMachineCommand.Bypass(unit));
    } else {
      batcher.add(unit);
      if (!mayWait || awaited != null) {
        flush(commands);
      } else if (!hasTimer) {
        hasTimer = true;
        commands.add(new CommitMachineCommand.StartTimer());
      }
    }
  }

  private void flush(List<CommitMachineCommand> commands) {
    batcher.flush();
    writeIfDue(commands);
  }

  private void writeIfDue(List<CommitMachineCommand> commands) {
    if (batcher.isDue()) {
      commands.add(new CommitMachineCommand.Write(batcher.begin()));
    }
  }

  private void takeAnswer(List<CommitMachineCommand> commands) {
    CommitMachineEvent.Answer taken = answer;
    answer = null;
    switch (taken) {
      case null -> {
        hasSender = false;
        commands.add(new CommitMachineCommand.StopSender());
      }
      case CommitMachineEvent.Stored() -> {
        UnitOfWork batch = batcher.stored();
        writeIfDue(commands); // first, so that the store works while the outputs are sent
        commands.add(new CommitMachineCommand.Release(batch));
      }
      case CommitMachineEvent.Refused(Throwable why) -> refused(why, commands);
      case CommitMachineEvent.Lost() -> end(Phase.LOST, null, commands);
      case CommitMachineEvent.Failed(Throwable why) -> end(Phase.FAILED, why, commands);
    }
  }

  private void refused(Throwable why, List<CommitMachineCommand> commands) {
    UnitOfWork batch = batcher.batch();
    if (batch.works.isEmpty()) {
      end(Phase.FAILED, phase == Phase.REFUSING ? cause : why, commands);
    } else if (batcher.halve()) {
      writeIfDue(commands);
    } else {
      commands.add(new CommitMachineCommand.Blame(batch, why));
    }
  }

  private void end(Phase last, @Nullable Throwable why, List<CommitMachineCommand> commands) {
    dropUnits(last, why, commands);
    commands.add(new CommitMachineCommand.EndRun());
  }

  private void dropUnits(Phase next, @Nullable Throwable why, List<CommitMachineCommand> commands) {
    phase = next;
    cause = why;
    batcher.clear().forEach(unit -> drop(unit, commands));
  }

  private void drop(UnitOfWork unit, List<CommitMachineCommand> commands) {
    hasDroppedUnreported |= unit.isUnreported;
    if (unit.isInternal()) {
      commands.add(new CommitMachineCommand.Abandon(unit));
    } else {
      dropped.addAll(unit.outputs);
    }
  }

  private void discardDropped(ExitReason reason, List<CommitMachineCommand> commands) {
    if (!dropped.isEmpty()) {
      Throwable failure = failure();
      commands.add(
          new CommitMachineCommand.Discard(
              List.copyOf(dropped),
              failure == null ? reason : ExitReason.crashed(failure),
              isLost()));
      dropped.clear();
    }
  }

  // --- questions

  /// Whether a condition is true, or can never become true.
  public boolean has(DurableActorWaitCondition condition) {
    return isOver()
        || switch (condition) {
          case LOADED -> phase != Phase.LOADING;
          case ROOM -> batcher.hasRoom() && phase != Phase.REFUSING;
          case SETTLED -> isSettled();
          case ANSWERED -> reads == 0;
        };
  }

  /// Whether no unit of work waits for the store, and no output is being sent.
  public boolean isSettled() {
    return batcher.isEmpty() && !hasSender;
  }

  /// {@return the [accepted][UnitOfWork#accepted] units of work that are not stored, or have unsent outputs}
  public int accepted() {
    return batcher.accepted();
  }

  /// Whether an [unreported][UnitOfWork#isUnreported] unit of work was dropped, or still waits for the store.
  public boolean lacksChange() {
    return hasDroppedUnreported || batcher.hasUnreported();
  }

  /// Whether the store still has to load, save or find something.
  public boolean isBehind() {
    return phase == Phase.LOADING || batcher.isStoring() || reads > 0;
  }

  /// Whether no further unit of work is stored.
  public boolean isOver() {
    return phase == Phase.FAILED || isLost();
  }

  /// Whether another actor owns the state now.
  public boolean isLost() {
    return phase == Phase.LOST;
  }

  /// {@return why the load or a unit of work has failed; null if none has}
  public @Nullable Throwable failure() {
    return phase == Phase.FAILED ? cause : null;
  }
}
