package dev.talma.internal;

import dev.talma.ExitReason;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/// Gives the actors that still await their turn a chance to clean up, when hanging actors have used
/// up the time of a shutdown. For example, two readers block on their sockets, and each is killed
/// after 5 s. The idle writer behind them is then asked to stop, and flushes its buffer.
///
/// A shutdown timeout that the program has set is strict. And if no actor was killed, the program may
/// rely on the order: a writer must not publish the file of an exporter that was still working.
final class LastCall {
  /// The time for all these actors together.
  private static final long NANOS = 1_000_000_000;

  private LastCall() {}

  /// Called by the closing thread when the shutdown timeout is over.
  static void give(LocalSystem system) throws InterruptedException {
    CloseOrder close = system.plannedClose();
    if (close == null || !close.hasKilled || system.companions.isTimeoutSet()) {
      return;
    }
    long end = System.nanoTime() + NANOS;
    close.lateStarts.isOpen = false;
    List<ActorCell<?>> waiting = awaitingTheirTurn(close.top);
    waiting.forEach(each -> each.stopAtOnce(ExitReason.shutdown()));
    for (ActorCell<?> each : waiting) {
      if (!each.awaitTermination(Duration.ofNanos(Math.max(0, end - System.nanoTime())))) {
        return;
      }
    }
  }

  /// {@return the actors whose owners are stopping their children, and have not come to them yet} The
  /// children of an actor that is still working are not among them.
  private static List<ActorCell<?>> awaitingTheirTurn(ActorCell<?> top) {
    List<ActorCell<?>> waiting = new ArrayList<>();
    Deque<ActorCell<?>> owners = new ArrayDeque<>();
    for (ActorCell<?> owner = top; owner != null; owner = owners.poll()) {
      if (!owner.hasChildren() || !owner.children().isClosed()) {
        continue;
      }
      for (ActorCell<?> child : owner.childList().reversed()) {
        if (child.hasOrder() || child.isEnding()) {
          owners.add(child);
        } else if (!child.stopTimeout().isZero() && Conveyors.stage(child) < 0) {
          waiting.add(child);
        }
      }
    }
    return waiting;
  }
}
