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
/// A shutdown timeout that the program has set is strict. The program may also rely on the order if no
/// actor was killed, or if an actor with a long stop timeout remains: a writer must not
/// publish the file of an exporter that was still working.
final class ShutdownOvertime {
  /// The time for all these actors together.
  private static final long NANOS = 1_000_000_000;

  /// The default stop timeout. With a longer one, the program says that an actor needs its time.
  private static final Duration USUAL_STOP_TIMEOUT = Duration.ofSeconds(5);

  private ShutdownOvertime() {}

  /// Called by the thread that shuts the system down, when the shutdown timeout is over.
  static void give(LocalSystem system) throws InterruptedException {
    ShutdownOrder order = system.shutdown.order;
    if (order == null
        || !order.hasKilled
        || system.shutdown.deadline.isSet
        || order.top.descendants(_ -> true).stream().anyMatch(ShutdownOvertime::needsItsTime)) {
      return;
    }
    long end = System.nanoTime() + NANOS;
    order.shutdownStartPolicy.isOpen = false;
    awaitingTheirTurn(order.top).forEach(each -> each.stopAtOnce(ExitReason.shutdown()));
    // An actor whose turn has come just before the end gets this time, too.
    boolean _ = order.top.awaitTermination(Duration.ofNanos(Math.max(0, end - System.nanoTime())));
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
        } else if (!child.stopTimeout().isZero() && !child.blueprint.role().isStreamStage()) {
          waiting.add(child);
        }
      }
    }
    return waiting;
  }

  /// A supervisor has no limit of its own, so only the stop timeouts of its children count. An actor
  /// without a limit that is stopping, and has not come to its children yet, is still working.
  private static boolean needsItsTime(ActorCell<?> actor) {
    Duration timeout = actor.stopTimeout();
    boolean leavesLimitToChildren =
        timeout.compareTo(ShutdownDeadline.UNLIMITED) >= 0
            && actor.hasChildren()
            && (!actor.hasOrder() || actor.children().isClosed());
    return timeout.compareTo(USUAL_STOP_TIMEOUT) > 0
        && !leavesLimitToChildren
        && !actor.isScope()
        && !actor.isKilled();
  }
}
