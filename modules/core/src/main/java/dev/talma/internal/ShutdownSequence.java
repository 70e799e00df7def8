package dev.talma.internal;

import dev.talma.ExitReason;
import dev.talma.internal.observe.RuntimeLog;
import dev.talma.internal.stored.SystemStorage;
import dev.talma.internal.support.Nanos;
import dev.talma.internal.work.CommitHooks;
import dev.talma.remote.Extension;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// The phases of a shutdown, for `close()`, a node and the exit hook. `docs/reference/shutdown.md` has
/// them as a table. A phase gets its time from the [ShutdownDeadline].
///
/// *Threading*: any thread. The first caller of [#close()] runs the phases.
final class ShutdownSequence {
  /// @param atExit what the exit hook does. It cancels nothing, because a hook of the program runs at
  ///   the same time, and may still need the actors (CL-7)
  private record Phase(Runnable atClose, Runnable atExit) {
    Phase(Runnable atClose) {
      this(atClose, () -> {});
    }
  }

  private List<Phase> phases() {
    return List.of(
        new Phase(this::finishSteps),
        new Phase(this::finishAcceptedWork, this::awaitWorkAtExit),
        new Phase(this::finishJobs),
        new Phase(this::moveActors, () -> system.extension().ifPresent(Extension::onJvmExit)),
        new Phase(this::flushStreams),
        new Phase(this::stopActors),
        new Phase(this::closeStore));
  }

  private final LocalSystem system;
  private final AtomicBoolean hasBegun = new AtomicBoolean();
  private final Thread hook = new Thread(null, this::onJvmExit, "talma-exit", 0, false);
  final ShutdownDeadline deadline;
  final ShutdownAcceptedWork work;
  final ShutdownLosses losses;
  final ShutdownJobDrain jobs = new ShutdownJobDrain();
  final ShutdownExitCallers exitCallers = new ShutdownExitCallers();

  /// Durable actors have a budget of their own. Otherwise, a durable mailer whose server is down would
  /// use up the time in which an audit log in memory has to restart for one bad line.
  private final ShutdownRestartBudget durableRestarts;

  private final ShutdownRestartBudget otherRestarts;

  /// Whether the exit hook has begun.
  volatile boolean isJvmExiting;

  /// Null until `close()` stops the actors. It stays null after a mere `terminate()`.
  volatile @Nullable ShutdownOrder order;

  ShutdownSequence(LocalSystem system) {
    this.system = system;
    this.deadline = new ShutdownDeadline(system.settings(), System::nanoTime);
    this.work = new ShutdownAcceptedWork(system);
    this.losses = new ShutdownLosses(system);
    this.durableRestarts = new ShutdownRestartBudget(system.settings());
    this.otherRestarts = new ShutdownRestartBudget(system.settings());
  }

  void close() {
    exitCallers.watch(system.root());
    if (hasBegun.getAndSet(true)) {
      ShutdownWaiter.await(system.root(), Nanos.MAX);
      closeStore();
      return;
    }
    try {
      deadline.begin();
      phases().forEach(phase -> phase.atClose.run());
    } catch (RuntimeException | Error failure) {
      hasBegun.set(false); // after a stack overflow, even the kill can fail
      system.root().killHere(); // other callers wait for the end
      throw failure;
    }
    losses.report();
  }

  private void onJvmExit() {
    isJvmExiting = true;
    exitCallers.watch(system.root());
    phases().forEach(phase -> phase.atExit.run());
  }

  void setHook(boolean isWanted) {
    try {
      if (isWanted) {
        Runtime.getRuntime().addShutdownHook(hook);
      } else {
        boolean _ = Runtime.getRuntime().removeShutdownHook(hook);
      }
    } catch (IllegalStateException _) {
      // The JVM is exiting. A new system belongs to a hook, and a hook ends with its system.
    }
  }

  private void finishSteps() {
    system.companions.drain(() -> system.extension().ifPresent(Extension::beginMoves));
  }

  private void finishAcceptedWork() {
    if (!losses.isAllowed) {
      work.begin(/* includesNamed= */ !movesWork());
      new ShutdownWorkDrain(system, work, deadline).awaitAccepted(losses);
    }
  }

  /// Marks nothing, because a later `close()` accepts the work that arrives until then.
  private void awaitWorkAtExit() {
    var ofHook = new ShutdownAcceptedWork(system);
    ofHook.begin(/* includesNamed= */ true);
    var time = new ShutdownDeadline(system.settings(), System::nanoTime);
    new ShutdownWorkDrain(system, ofHook, time).awaitOnePeriod(() -> !hasBegun.get());
  }

  private void finishJobs() {
    if (!movesWork()) {
      losses.watch(); // not earlier for a move, which cancels work and tells the actor so
      jobs.await(system, deadline.forJobs());
    }
  }

  private boolean movesWork() {
    return system.extension().filter(Extension::hasSuccessor).isPresent();
  }

  private void moveActors() {
    if (system.extension().isPresent()) {
      deadline.pauseDuring(system.extension().get()::leaveCluster);
      List<ActorRuntime<?>> remaining = system.top().descendants(ShutdownAcceptedWork::concerns);
      if (!ShutdownLosses.busyOf(remaining).isEmpty()) {
        losses.onWaitFailed();
      }
      losses.watch();
      jobs.await(system, deadline.forJobs()); // those of actors that could not move
    }
  }

  private void flushStreams() {
    var planned = new ShutdownOrder(system.top(), deadline.left());
    planned.streamFlush.flush(); // while named receivers can still start
    planned.isOpen = !system.isClosing();
    order = planned;
  }

  private void stopActors() {
    losses.onStopsBeginning();
    system.stopActors();
    ShutdownWaiter.await(system.root(), Objects.requireNonNull(order).left());
  }

  private void closeStore() {
    system.endReports(); // the JVM may end before the root scope calls back
    SystemStorage storage = system.storageIfAny();
    if (storage != null) {
      storage.awaitClosedOrGiveUp(deadline.forStore());
    }
  }

  /// Asks a child to stop. During `close()`, it may restart first.
  void stop(ActorCell<?> child) {
    if (order == null) {
      child.stopAtOnce(ExitReason.shutdown());
    } else {
      losses.onStop(child);
      (child.commitHooks() == CommitHooks.NONE ? otherRestarts : durableRestarts).stop(child);
    }
  }

  /// {@return the nanoseconds for which an owner waits for a child that it stops}
  long timeFor(ActorCell<?> child) {
    return deadline.stopTimeoutOf(child) + durableRestarts.spent + otherRestarts.spent;
  }

  /// Stops the spawned actors in the usual order, while a node keeps waiting for its moves.
  void stopSpawned() throws InterruptedException {
    long end = System.nanoTime() + Nanos.of(system.settings().shutdownTimeout());
    for (ActorCell<?> actor : system.top().childList().reversed()) {
      if (!actor.isNamed && !actor.blueprint.role().isStreamStage()) {
        long left = Math.max(0, end - System.nanoTime());
        var time = Duration.ofNanos(actor.isScope() ? left : Math.min(left, timeFor(actor)));
        losses.watch();
        losses.onStop(actor);
        actor.stopAtOnce(ExitReason.shutdown());
        if (!actor.awaitTermination(time)) {
          if (!actor.stopTimeout().isZero()) {
            RuntimeLog.logKill(actor, time, actor.describeActivity());
          }
          actor.killHere();
        }
      }
    }
  }
}
