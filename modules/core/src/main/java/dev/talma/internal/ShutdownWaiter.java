package dev.talma.internal;

import dev.talma.internal.observe.RuntimeLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Blocks the caller of `close()` until a system or a scope has terminated, and enforces the
/// shutdown timeout.
final class ShutdownWaiter {
  /// The longest wait for the next actor of a killed system to end. If no actor ends within this
  /// time, the JVM most likely runs no virtual threads any more, and the wait stops. The end of all
  /// actors together may take longer.
  private static final Duration STANDSTILL = Duration.ofSeconds(10);

  private ShutdownWaiter() {}

  /// Waits until an actor has ended. Kills the actor when the timeout and a possible
  /// [ShutdownOvertime] are over, or when the caller is interrupted. After the kill, waits as
  /// long as actors of the system keep ending. Restores the interrupt status of the caller.
  ///
  /// @param nanos the timeout in nanoseconds
  static void await(ActorCell<?> cell, long nanos) {
    boolean interrupted = false;
    try {
      if (cell.awaitTermination(Duration.ofNanos(nanos))) {
        return;
      }
      ShutdownOvertime.give(cell.system);
    } catch (InterruptedException e) {
      interrupted = true;
    }
    List<ActorCell<?>> late = interrupted ? List.of() : unkilledDescendants(cell);
    cell.killHere();
    if (!late.isEmpty()) {
      RuntimeLog.logKillAll(late, "the shutdown timeout");
    }
    long ended;
    boolean over = false;
    do {
      ended = cell.system.systemCounters().ended();
      try {
        over = cell.awaitTermination(STANDSTILL);
      } catch (InterruptedException e) {
        interrupted = true;
        ended = -1; // the wait was shorter than STANDSTILL, so wait again
      }
    } while (!over && cell.system.systemCounters().ended() != ended);
    if (!over) {
      RuntimeLog.logStalledShutdown(cell, STANDSTILL);
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /// {@return the descendants of an actor that have not been killed yet, without scopes and
  /// adapters}
  private static List<ActorCell<?>> unkilledDescendants(ActorCell<?> root) {
    List<ActorCell<?>> all = new ArrayList<>(root.childList());
    for (int i = 0; i < all.size(); i++) {
      all.addAll(all.get(i).childList());
    }
    all.removeIf(cell -> cell.isScope() || cell instanceof Adapter || cell.isKilled());
    return all;
  }
}
