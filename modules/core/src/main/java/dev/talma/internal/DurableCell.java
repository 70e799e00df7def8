package dev.talma.internal;

import dev.talma.ExitReason;
import dev.talma.durable.ActorId;
import dev.talma.internal.durable.io.ActorHost;
import dev.talma.internal.stored.ReminderTick;
import dev.talma.internal.stored.StepWaits;
import dev.talma.internal.work.Courier;
import dev.talma.internal.work.Need;
import dev.talma.internal.work.Work;
import dev.talma.spi.Tracing.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A durable actor as its `DurableActor` sees it.
public record DurableCell(ActorRuntime<?> cell) implements ActorHost {

  @Override
  public void await(Need need) {
    StepWaits.await(cell.steps(), need);
  }

  @Override
  public boolean isKilled() {
    return cell.isKilled();
  }

  @Override
  public Optional<ExitReason> exitReason() {
    return cell.exitReason();
  }

  @Override
  public void nudge() {
    cell.deliver(new SystemSignal.Nudge());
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
    Passivation.endUnused(cell);
  }

  @Override
  public boolean isHandling() {
    return cell.latest() != null;
  }

  @Override
  public List<Work> inHand() {
    return cell.workInHand();
  }

  @Override
  public List<Work> waiting(int most) {
    List<Work> found = new ArrayList<>();
    int left = most;
    for (Envelope each = cell.front; each != null && left-- > 0; each = each.next) {
      Work work = each.work();
      if (work != null) {
        found.add(work);
      }
    }
    return found;
  }

  @Override
  public void deliver(Work.Reminder reminder) {
    cell.deliver(new ReminderTick(reminder));
  }

  @Override
  public void deliverFirst(Work.Reminder reminder) {
    Envelope tick = new ReminderTick(reminder);
    tick.next = cell.front;
    cell.front = tick;
  }

  @Override
  public Courier courier(ActorId to) {
    return new StoredSend(cell, cell, to, null, Trace.NONE);
  }

  @Override
  public String toString() {
    return cell.toString();
  }
}
