package dev.talma.internal;

import dev.talma.internal.observe.RuntimeLog;
import dev.talma.internal.support.GuardedBy;
import dev.talma.internal.support.SharedThread;
import dev.talma.internal.support.UserCodeTimers;
import dev.talma.plumbing.Pauses;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/// Makes sure that killed actors end. The enforcer interrupts killed actors again, after growing
/// pauses, in case an interrupt was lost. If an actor ignores all interrupts, the enforcer ends it
/// without waiting for its thread, so that no other thread waits for this actor for ever.
///
/// The enforcer ends an actor without its thread only if it has found this thread in the user's
/// code twice in a row. An actor that waits for its children is not in the user's code, and neither
/// is an actor that the runtime is already ending.
///
/// One thread checks all killed actors of the JVM. It runs only while there are killed actors that
/// have not ended. It is a platform thread, because the killed actors may occupy all carriers of
/// virtual threads.
final class KillEnforcer implements Runnable {
  private static final Duration PAUSE = Duration.ofMillis(50);

  /// The longest pause between two checks of the killed actors, as a multiple of 50 ms. Each pause
  /// is twice as long as the previous pause, up to this limit.
  private static final int LONGEST_PAUSE = 16;

  private static final Object LOCK = new Object();

  @GuardedBy("LOCK")
  private static List<Kill> started = new ArrayList<>();

  @GuardedBy("LOCK")
  private static boolean runs;

  private final List<Kill> kills = new ArrayList<>();

  private KillEnforcer() {}

  /// @param killed the killed actors; the caller must not use the list any more
  static void enforce(List<ActorCell<?>> killed) {
    synchronized (LOCK) {
      started.add(new Kill(killed));
    }
    run(new KillEnforcer());
  }

  private static void run(KillEnforcer enforcer) {
    synchronized (LOCK) {
      if (runs) {
        return;
      }
      try {
        new SharedThread("talma-kills", enforcer).start();
        runs = true;
      } catch (OutOfMemoryError noThread) {
        var _ = UserCodeTimers.INSTANCE.schedule(PAUSE, () -> run(enforcer));
      }
    }
  }

  @Override
  public void run() {
    Throwable failure = null;
    boolean more = true;
    while (more) {
      try {
        LockSupport.parkNanos(this, PAUSE.toNanos());
        more = takeStarted();
        kills.removeIf(Kill::look);
        if (failure != null) { // log only the last failure, as soon as there is memory for it
          RuntimeLog.logKillCheckFailure(failure);
          failure = null;
        }
      } catch (Throwable again) { // most likely an OutOfMemoryError: look again
        failure = again;
      }
    }
  }

  /// {@return whether there are killed actors to check}
  private boolean takeStarted() {
    synchronized (LOCK) {
      kills.addAll(started);
      started.clear();
      runs = !kills.isEmpty();
      return runs;
    }
  }

  /// The actors that one call of `kill` has killed. There is one object for all these actors,
  /// because there may be a million of them.
  private static final class Kill {
    private final List<ActorCell<?>> left;
    private Set<ActorCell<?>> suspects = Set.of();
    private int pause = 1;
    private int waited;

    Kill(List<ActorCell<?>> killed) {
      this.left = killed;
    }

    /// {@return whether all these actors have ended}
    boolean look() {
      if (++waited < pause) {
        return false;
      }
      boolean patient = pause < LONGEST_PAUSE;
      pause = (int) Pauses.next(pause, LONGEST_PAUSE);
      waited = 0;
      Set<ActorCell<?>> busy = new HashSet<>();
      left.removeIf(cell -> !cell.isAlive() || (isBusy(cell, busy) && !patient && isGivenUp(cell)));
      suspects = busy;
      return left.isEmpty();
    }

    private static boolean isBusy(ActorCell<?> cell, Set<ActorCell<?>> busy) {
      if (cell.runningThread() == null) {
        return false;
      }
      busy.add(cell);
      cell.interrupt();
      return true;
    }

    /// Ends the actor without waiting for its thread, if this thread was in the user's code at the
    /// last check, too. This work runs on a new thread, because it may take long.
    private boolean isGivenUp(ActorCell<?> cell) {
      Thread thread = cell.runningThread();
      if (thread == null || !suspects.contains(cell)) {
        return false;
      }
      new SharedThread(
              "talma-give-up",
              () -> {
                RuntimeLog.logIgnoredInterrupt(cell, thread);
                cell.giveUp();
              })
          .start();
      return true;
    }
  }
}
