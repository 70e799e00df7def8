package dev.talma.internal;

import dev.talma.Cancellable;
import dev.talma.ExitReason;
import dev.talma.internal.support.GuardedBy;
import dev.talma.internal.support.Nanos;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Stops the children of an actor without blocking a thread. The children stop one after the other,
/// the last child first, or all at the same time. A child that does not end within its stop timeout
/// is killed.
///
/// All children share one timer. The timer fires at the earliest time at which a stop timeout can
/// be over. When the timer fires, it kills the children whose timeout is over, and is set again for
/// the others. Most children end long before their timeout, so the timer rarely fires.
final class StopChildren {
  private static final ExitReason REASON = ExitReason.shutdown();

  private final LocalSystem system;
  private final Children children;
  private final boolean together;
  private final Runnable done;

  /// The last child that was asked to stop, if the children stop one after the other.
  @GuardedBy("this")
  private @Nullable ActorCell<?> told;

  @GuardedBy("this")
  private long toldAt;

  @GuardedBy("this")
  private @Nullable Cancellable timer;

  @GuardedBy("this")
  private long timerAt;

  @GuardedBy("this")
  private boolean over;

  /// @param children the children; the actor can start no new child any more
  /// @param together whether all children stop at the same time
  /// @param done runs when all children have ended, on the thread that ended the last child
  StopChildren(LocalSystem system, Children children, boolean together, Runnable done) {
    this.system = system;
    this.children = children;
    this.together = together;
    this.done = done;
  }

  void begin() {
    if (together) {
      synchronized (this) {
        toldAt = system.time().nanoTime();
      }
      for (ActorCell<?> child : children.list()) {
        tell(child, this::finishIfEmpty);
      }
      finishIfEmpty();
    } else {
      next();
    }
  }

  /// Asks the last child to stop. When this child has ended, the method runs again for the next
  /// child.
  private void next() {
    ActorCell<?> last = children.last();
    while (last != null) {
      synchronized (this) {
        told = last;
        toldAt = system.time().nanoTime();
      }
      if (tell(last, this::next)) {
        return;
      }
      last = children.last();
    }
    finishIfEmpty();
  }

  /// Asks one child to stop.
  ///
  /// @param ended runs when the child has ended
  /// @return false if the child has ended already; then `ended` does not run
  private boolean tell(ActorCell<?> child, Runnable ended) {
    if (!child.relations().onEnd(_ -> ended.run())) {
      return false;
    }
    if (child.isScope()) {
      child.stopAtOnce(REASON); // no timer: the scope stops its own actors with their timeouts
    } else if (child.stopTimeout().isZero()) {
      child.killHere();
    } else {
      setTimer(child);
      child.stopAtOnce(REASON);
    }
    return true;
  }

  private void finishIfEmpty() {
    if (!children.isEmpty()) {
      return;
    }
    synchronized (this) {
      if (over) {
        return;
      }
      over = true;
      if (timer != null) {
        timer.cancel();
      }
    }
    done.run();
  }

  // --- children that take too long

  /// Sets the timer to the end of the child's stop timeout, unless the timer already fires earlier.
  private synchronized void setTimer(ActorCell<?> child) {
    long at = toldAt + Nanos.of(child.stopTimeout());
    if (over || (timer != null && timerAt - at <= 0)) {
      return;
    }
    if (timer != null) {
      timer.cancel();
    }
    timerAt = at;
    timer = system.time().scheduleAt(at, this::killLate);
  }

  private void killLate() {
    List<ActorCell<?>> candidates;
    long waited;
    synchronized (this) {
      timer = null;
      waited = system.time().nanoTime() - toldAt;
      candidates = together ? children.list() : told == null ? List.of() : List.of(told);
    }
    for (ActorCell<?> child : candidates) {
      if (child.isScope() || child.isKilled() || !child.isAlive()) {
        continue;
      }
      long left = Nanos.of(child.stopTimeout()) - waited;
      if (left > 0) {
        setTimer(child);
      } else {
        String at = child.whereabouts(); // before the kill interrupts its code
        child.killHere();
        Log.killing(child, child.stopTimeout(), at);
      }
    }
  }
}
