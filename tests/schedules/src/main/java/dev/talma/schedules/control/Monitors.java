package dev.talma.schedules.control;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Stands in for the JVM's monitors. The JVM wakes a blocked virtual thread from a thread of its
/// own, at a time that no seed decides.
final class Monitors {
  private static final class Held {
    final Object monitor;
    final ControlledThread owner;
    int entries;

    Held(Object monitor, ControlledThread owner) {
      this.monitor = monitor;
      this.owner = owner;
    }
  }

  /// Only a few monitors are held at a time, so a list is faster than a map.
  private final List<Held> held = new ArrayList<>();

  private final LockOrder lockOrder;

  Monitors(LockOrder lockOrder) {
    this.lockOrder = lockOrder;
    // Loading a class enters a monitor, so this class must be loaded before the first entry.
    var _ = Held.class;
  }

  boolean isFree(Object monitor) {
    return find(monitor) == null;
  }

  void enter(ControlledThread thread, Object monitor) {
    Held lock = find(monitor);
    while (lock != null && lock.owner != thread) {
      thread.blockedOn = monitor;
      Thread.yield();
      lock = find(monitor);
    }
    thread.blockedOn = null;
    if (lock == null) {
      lock = new Held(monitor, thread);
      held.add(lock);
      lockOrder.acquired(thread, monitor, monitor.getClass().getName());
    }
    lock.entries++;
  }

  /// {@return whether the monitor has become free}
  boolean exit(Object monitor) {
    Held lock = find(monitor);
    if (lock == null || --lock.entries > 0) {
      return false;
    }
    held.remove(lock);
    lockOrder.released(lock.owner, monitor);
    return true;
  }

  /// Releases the monitor until a notification, an interrupt or the deadline, as `Object.wait` does.
  void await(ControlledThread thread, Object monitor, long deadline) {
    Held lock = find(monitor);
    if (lock == null || lock.owner != thread) {
      throw new IllegalMonitorStateException();
    }
    int entries = lock.entries;
    for (int i = 0; i < entries; i++) {
      exit(monitor);
    }
    thread.waitsOn = monitor;
    thread.waitsUntil = deadline;
    Thread.yield();
    thread.waitsOn = null;
    for (int i = 0; i < entries; i++) {
      enter(thread, monitor);
    }
  }

  private @Nullable Held find(Object monitor) {
    for (int i = 0; i < held.size(); i++) {
      if (held.get(i).monitor == monitor) {
        return held.get(i);
      }
    }
    return null;
  }
}
