package dev.talma.internal;

import dev.talma.ExitReason;
import dev.talma.durable.ActorId;
import dev.talma.internal.durable.io.ActorHost;
import dev.talma.internal.stored.CommitWaits;
import dev.talma.internal.stored.ReminderTick;
import dev.talma.internal.work.DurableActorWaitCondition;
import dev.talma.internal.work.DurableWork;
import dev.talma.internal.work.ShutdownStake;
import dev.talma.internal.work.StoredMessageTransport;
import dev.talma.spi.Tracing.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// The [ActorHost] through which a `DurableActor` reaches the cell of its actor.
public record DurableActorHost(ActorRuntime<?> cell) implements ActorHost {

  @Override
  public void await(DurableActorWaitCondition condition) {
    CommitWaits.await(cell.commitHooks(), condition);
  }

  @Override
  public boolean isKilled() {
    return cell.isKilled();
  }

  @Override
  public void onBusy() {
    cell.system.activity.mark(cell);
  }

  @Override
  public Optional<ExitReason> exitReason() {
    return cell.exitReason();
  }

  @Override
  public void nudge() {
    cell.deliver(new SignalEnvelope.Nudge());
  }

  @Override
  public void onStarted() {
    RejectionRestart.onStarted(cell);
  }

  @Override
  public void onUnitOfWorkEnded(boolean isKept) {
    UndoLog.end(cell, isKept);
  }

  @Override
  public void endRun(ExitReason reason) {
    if (cell.runEndReason == null) {
      Handoff move = cell.move(); // a takeover must not call the move off
      cell.runEndReason = move == null ? reason : move.reason();
    }
  }

  @Override
  public void endUnused() {
    NamedActorPassivation.endUnused(cell);
  }

  @Override
  public boolean isHandling() {
    return cell.latest() != null;
  }

  @Override
  public boolean takesNoMoreMessages() {
    return cell.runEndReason != null || cell.isEnding();
  }

  @Override
  public List<DurableWork> inProgress() {
    return cell.currentWork();
  }

  @Override
  public ShutdownStake stakeInProgress() {
    ShutdownStake first = cell.current == null ? ShutdownStake.NONE : cell.current.stake();
    return cell.received == null ? first : first.and(cell.received.stake());
  }

  @Override
  public boolean hasWaiting(Predicate<DurableWork> matches) {
    return waiting(Integer.MAX_VALUE).stream().anyMatch(matches)
        || cell.inbox.has(it -> Optional.ofNullable(it.work()).filter(matches).isPresent());
  }

  @Override
  public List<DurableWork> waiting(int most) {
    List<DurableWork> found = new ArrayList<>();
    int left = most;
    for (Envelope each = cell.front; each != null && left-- > 0; each = each.next) {
      DurableWork work = each.work();
      if (work != null) {
        found.add(work);
      }
    }
    return found;
  }

  @Override
  public void deliver(DurableWork.Reminder reminder) {
    cell.deliver(new ReminderTick(reminder));
  }

  @Override
  public void deliverFirst(DurableWork.Reminder reminder) {
    Envelope tick = new ReminderTick(reminder);
    tick.next = cell.front;
    cell.front = tick;
  }

  @Override
  public StoredMessageTransport transportTo(ActorId to) {
    return new DurableMessageTransport(cell, cell, to, null, Trace.NONE);
  }

  @Override
  public String toString() {
    return cell.toString();
  }
}
