package dev.talma.internal.dispatch;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;
import static org.openjdk.jcstress.annotations.Expect.FORBIDDEN;

import org.jspecify.annotations.Nullable;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Description;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.LI_Result;
import org.openjdk.jcstress.infra.results.ZZ_Result;
import org.openjdk.jcstress.infra.results.Z_Result;

/// Tests races between workers, senders and the monitor of a real [Dispatcher]. A worker needs a
/// *CPU slot*, which is the right to run actors. In these tests, workers get slots but run no
/// actors, so that each test can check the state after the race. If an actor is ready to run, a
/// worker must have a slot. If a worker has a slot, the monitor must watch this worker.
public final class DispatcherStress {
  private DispatcherStress() {}

  /// The actor that is ready to run in each test. No worker runs it.
  private static final SchedulableActor READY = new Ready();

  private static final class Ready implements SchedulableActor {
    private OutOfMemoryRetryQueue.@Nullable Retry nextRetry;

    @Override
    public boolean activate(Worker worker) {
      throw new AssertionError("the workers of these tests do not start");
    }

    @Override
    public OutOfMemoryRetryQueue.@Nullable Retry nextRetry() {
      return nextRetry;
    }

    @Override
    public void nextRetry(OutOfMemoryRetryQueue.@Nullable Retry following) {
      nextRetry = following;
    }
  }

  /// A dispatcher that has only one slot, and no thread for its monitor.
  static class Still extends Dispatcher {
    Still() {
      super(1);
    }

    @Override
    void wake(Worker worker) {}

    CpuSlot slot() {
      return slots[0];
    }

    /// {@return a worker that has the only slot}
    Worker owner() {
      globalQueue.add(READY);
      Worker worker = new Worker(this);
      boolean _ = awaitSlot(worker);
      globalQueue.clear();
      return worker;
    }

    /// {@return whether a worker will run the actor that is ready}
    boolean isServed() {
      return slot().owner.get() != null && (slot().runNext.get() != null || hasQueuedWork());
    }
  }

  @JCStressTest
  @State
  @Description("The monitor falls asleep while a waiting worker gets the slot.")
  @Outcome(id = "false", expect = ACCEPTABLE, desc = "The monitor watches the slot.")
  @Outcome(id = "true", expect = FORBIDDEN, desc = "A slot is in use, and the monitor sleeps.")
  public static class MonitorAndWaitingWorker {
    private final Still dispatcher = new Still();
    private final Worker worker = new Worker(dispatcher);
    private boolean parks;

    public MonitorAndWaitingWorker() {
      dispatcher.globalQueue.add(READY);
    }

    @Actor
    public void monitor() {
      parks = dispatcher.monitor.fallAsleep();
    }

    @Actor
    public void worker() {
      boolean _ = dispatcher.awaitSlot(worker);
      dispatcher.globalQueue.clear(); // the worker runs the actor, which blocks
    }

    @Arbiter
    public void rest(Z_Result r) {
      r.r1 = parks && dispatcher.monitor.isAsleep();
    }
  }

  @JCStressTest
  @State
  @Description("The monitor falls asleep while a sender makes an actor ready.")
  @Outcome(id = "true, false", expect = ACCEPTABLE, desc = "The actor has a slot that is watched.")
  @Outcome(
      expect = FORBIDDEN,
      desc = "The actor waits for ever, or the monitor does not watch its slot.")
  public static class MonitorAndSender {
    private final Still dispatcher = new Still();
    private boolean parks;

    @Actor
    public void monitor() {
      parks = dispatcher.monitor.fallAsleep();
    }

    @Actor
    public void sender() {
      dispatcher.submit(READY);
    }

    @Arbiter
    public void rest(ZZ_Result r) {
      r.r1 = dispatcher.isServed();
      r.r2 = parks && dispatcher.monitor.isAsleep();
    }
  }

  @JCStressTest
  @State
  @Description(
      "A worker finds no actor and gives its slot back, while a sender makes an actor ready.")
  @Outcome(id = "true", expect = ACCEPTABLE, desc = "The slot has an owner again.")
  @Outcome(id = "false", expect = FORBIDDEN, desc = "The actor waits for ever.")
  public static class RetiringWorkerAndSender {
    private final Still dispatcher = new Still();
    private final Worker worker = dispatcher.owner();

    @Actor
    public void worker() {
      dispatcher.retire(dispatcher.slot(), worker);
    }

    @Actor
    public void sender() {
      dispatcher.submit(READY);
    }

    @Arbiter
    public void rest(Z_Result r) {
      r.r1 = dispatcher.isServed();
    }
  }

  @JCStressTest
  @State
  @Description("The monitor takes the slot of a blocked worker, whose actor wakes another actor.")
  @Outcome(id = "true", expect = ACCEPTABLE, desc = "Another worker will run the actor.")
  @Outcome(id = "false", expect = FORBIDDEN, desc = "The actor waits for the blocked worker.")
  public static class BlockedWorkerAndMonitor {
    private final Still dispatcher = new Still();
    private final Worker worker = dispatcher.owner();

    @Actor
    public void worker() {
      worker.schedule(READY);
    }

    @Actor
    public void monitor() {
      boolean _ = dispatcher.takeOver(dispatcher.slot(), worker);
    }

    @Arbiter
    public void rest(Z_Result r) {
      r.r1 = dispatcher.isServed() && dispatcher.slot().owner.get() != worker;
    }
  }

  @JCStressTest
  @State
  @Description("The monitor takes the slot of a blocked worker, whose actor wakes two actors.")
  @Outcome(id = "true, 2", expect = ACCEPTABLE, desc = "Another worker will run both actors.")
  @Outcome(expect = FORBIDDEN, desc = "An actor is lost, is queued twice, or has no worker.")
  public static class DisplacingWorkerAndMonitor {
    private final Still dispatcher = new Still();
    private final Worker worker = dispatcher.owner();
    private final SchedulableActor second = new Ready();

    @Actor
    public void worker() {
      worker.schedule(READY);
      worker.schedule(second);
    }

    @Actor
    public void monitor() {
      boolean _ = dispatcher.takeOver(dispatcher.slot(), worker);
    }

    @Arbiter
    public void rest(LI_Result r) {
      r.r1 = dispatcher.isServed() && dispatcher.slot().owner.get() != worker;
      int found = 0;
      while (dispatcher.find(dispatcher.slot(), false) != null) {
        found++;
      }
      r.r2 = found;
    }
  }

  @JCStressTest
  @State
  @Description("The monitor takes the slot of a worker, whose busy sender wakes another actor.")
  @Outcome(id = "true", expect = ACCEPTABLE, desc = "Another worker will run the actor.")
  @Outcome(id = "false", expect = FORBIDDEN, desc = "The actor waits for the blocked worker.")
  public static class BusySenderAndMonitor {
    private final Still dispatcher = new Still();
    private final Worker worker = dispatcher.owner();

    @Actor
    public void worker() {
      worker.offerToAll(dispatcher.slot(), READY);
    }

    @Actor
    public void monitor() {
      boolean _ = dispatcher.takeOver(dispatcher.slot(), worker);
    }

    @Arbiter
    public void rest(Z_Result r) {
      r.r1 = dispatcher.isServed() && dispatcher.slot().owner.get() != worker;
    }
  }

  @JCStressTest
  @State
  @Description("A worker gives its slot away before it waits, while a sender makes an actor ready.")
  @Outcome(id = "true", expect = ACCEPTABLE, desc = "Another worker will run the actor.")
  @Outcome(id = "false", expect = FORBIDDEN, desc = "The actor waits for the waiting worker.")
  public static class WaitingWorkerAndSender {
    private final Still dispatcher = new Still();
    private final Worker worker = dispatcher.owner();

    @Actor
    public void worker() {
      dispatcher.handOver(dispatcher.slot(), worker);
    }

    @Actor
    public void sender() {
      dispatcher.submit(READY);
    }

    @Arbiter
    public void rest(Z_Result r) {
      r.r1 = dispatcher.isServed() && dispatcher.slot().owner.get() != worker;
    }
  }
}
