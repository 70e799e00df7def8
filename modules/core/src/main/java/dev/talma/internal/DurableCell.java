package dev.talma.internal;

import dev.talma.ActorStoppingException;
import dev.talma.ExitReason;
import dev.talma.durable.ActorId;
import dev.talma.internal.dispatch.Dispatcher;
import dev.talma.internal.durable.ActorHost;
import dev.talma.internal.durable.Courier;
import dev.talma.internal.durable.Durability;
import dev.talma.internal.durable.Need;
import dev.talma.internal.durable.Work;
import dev.talma.internal.support.Deadline;
import dev.talma.spi.Tracing.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A durable actor as its [Durability] sees it.
record DurableCell(ActorRuntime<?> cell) implements ActorHost {

  /// Blocks a durable actor until all its steps are stored and their outputs are sent.
  ///
  /// @return false if the deadline is over or the thread is interrupted
  static boolean awaitStored(ActorCell<?> cell, long deadline) {
    Durability durability = cell.durability();
    if (durability.has(Need.SETTLED)) {
      return true;
    }
    AtomicBoolean isOver = unparkWhen(durability, Need.SETTLED);
    Deadline wait = Deadline.until(cell.system.time(), deadline);
    try {
      while (!isOver.get()) {
        if (Thread.currentThread().isInterrupted() || !wait.park(durability)) {
          return false;
        }
      }
      return true;
    } finally {
      wait.end();
    }
  }

  /// Ends the present step, waits as [#awaitStored] does, and makes certain that the actor still
  /// owns its state. Called before an action that cannot wait for the end of the step.
  ///
  /// @throws ActorStoppingException if another actor owns the state now
  static boolean awaitOwned(ActorRuntime<?> cell, long deadline) {
    cell.endStep();
    Durability durability = cell.durability();
    durability.checkOwner();
    if (!awaitStored(cell, deadline)) {
      return false;
    }
    if (!durability.requireStored()) {
      throw new ActorStoppingException(
          "Another actor with the type and name of " + durability.id() + " has loaded its state");
    }
    return true;
  }

  /// {@return whether the condition has been true} The waiting thread must not check the condition
  /// again: a confirmation can make it false at any time, and no second call would follow.
  static AtomicBoolean unparkWhen(Durability durability, Need need) {
    Dispatcher.aboutToBlock();
    Thread waiter = Thread.currentThread();
    AtomicBoolean isOver = new AtomicBoolean();
    durability.await(
        need,
        () -> {
          isOver.set(true);
          LockSupport.unpark(waiter);
        });
    return isOver;
  }

  @Override
  public void await(Need need) {
    Durability durability = cell.durability();
    if (durability.has(need)) {
      return;
    }
    AtomicBoolean isOver = unparkWhen(durability, need);
    boolean interrupted = false;
    while (!isOver.get()) {
      LockSupport.park(durability);
      interrupted |= Thread.interrupted();
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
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
      cell.runEndReason = reason;
    }
  }

  @Override
  public @Nullable Object presentState() {
    Supplier<?> source = cell.resources().stateSource;
    return source == null ? null : Objects.requireNonNull(source.get(), "the state");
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
