package dev.talma.internal;

import dev.talma.internal.dispatch.Dispatcher;
import dev.talma.internal.support.GuardedBy;
import dev.talma.internal.support.RuntimeTimers;
import dev.talma.internal.support.SharedThread;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The registry of the open systems of this class loader. These systems share threads, which end
/// soon after the last system has ended. So an application that is undeployed leaves no thread
/// behind.
final class SystemRegistry {
  @GuardedBy("SystemRegistry.class")
  private static final Set<LocalSystem> OPEN = new HashSet<>();

  private SystemRegistry() {}

  /// Called when a system begins: starts the shared threads if no other system is open.
  static synchronized void add(LocalSystem system) {
    if (OPEN.isEmpty()) {
      Dispatcher.SHARED.open(SystemRegistry::wakeStranded);
      Dispatcher.SHARED.setStarvationListener(
          seconds -> all().forEach(it -> it.overload.carriersBusy(seconds)));
      RuntimeTimers.SHARED.open();
    }
    OPEN.add(system);
  }

  /// Called when a system has ended: lets the shared threads end if no other system is open.
  static synchronized void remove(LocalSystem system) {
    OPEN.remove(system);
    if (OPEN.isEmpty()) {
      RuntimeTimers.SHARED.close();
      Dispatcher.SHARED.close();
    }
  }

  static synchronized List<LocalSystem> all() {
    return List.copyOf(OPEN);
  }

  /// Wakes the actors that no other thread would wake: see [ActorCell#wakeOrStrand()]. Also ends
  /// those that no other thread would end: see [ActorCell#NEEDS_END].
  private static void wakeStranded() {
    var left = new ArrayDeque<ActorCell<?>>(); // no recursion: the tree may be too deep for it
    // the root is null while a system is being created
    all().forEach(system -> Optional.ofNullable(system.root()).ifPresent(left::add));
    for (ActorCell<?> cell = left.poll(); cell != null; cell = left.poll()) {
      byte rescue = cell.rescue;
      if (rescue != ActorCell.NO_RESCUE) {
        cell.rescue = ActorCell.NO_RESCUE;
        if (rescue == ActorCell.NEEDS_END) {
          endOnNewThread((ActorRuntime<?>) cell);
        } else {
          cell.system.activity.mark(cell);
          cell.wake();
        }
      }
      left.addAll(cell.childList());
    }
  }

  /// The end of an actor can run code of the program, which the monitor's thread must not do.
  private static void endOnNewThread(ActorRuntime<?> cell) {
    try {
      new SharedThread("talma-failed-start", () -> endOrMarkAgain(cell)).start();
    } catch (OutOfMemoryError full) {
      cell.rescue = ActorCell.NEEDS_END;
      throw full; // the monitor searches again
    }
  }

  private static void endOrMarkAgain(ActorRuntime<?> cell) {
    try {
      LifecycleTermination.endAfterFailedStart(cell);
    } catch (OutOfMemoryError full) {
      cell.rescue = ActorCell.NEEDS_END;
      Dispatcher.hasLostWakeUp = true;
    }
  }
}
