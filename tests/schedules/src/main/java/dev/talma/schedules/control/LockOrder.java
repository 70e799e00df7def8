package dev.talma.schedules.control;

import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Finds cycles in the order of locks, which show a possible deadlock even if no schedule hangs.
///
/// Within one schedule it compares single locks, and a cycle fails that schedule. Over all schedules
/// it compares kinds of locks, because the two sides of a cycle may be in different scenarios. The
/// JDK's collections are left out, because all their users share one class.
public final class LockOrder {
  private final LockGraph<Lock> singleLocks = new LockGraph<>();
  private final LockGraph<String> kinds = new LockGraph<>();
  private final Function<ControlledThread, String> placeOf;

  /// A monitor or a `ReentrantLock`. It calls no method of the locked object, which may be woven.
  ///
  /// @param kind the class of a monitor, or the class that locks a `ReentrantLock`
  record Lock(Object object, String kind) {
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Lock lock && lock.object == object;
    }

    @Override
    public int hashCode() {
      return System.identityHashCode(object);
    }

    @Override
    public String toString() {
      return kind;
    }
  }

  LockOrder(Function<ControlledThread, String> placeOf) {
    this.placeOf = placeOf;
  }

  void beginSchedule() {
    singleLocks.clear();
  }

  void acquired(ControlledThread thread, Object object, String kind) {
    if (kind.startsWith("java.util.")) {
      return;
    }
    var inner = new Lock(object, kind);
    if (!thread.locks.contains(inner)) { // a second entry cannot block
      Supplier<String> place = () -> placeOf.apply(thread);
      for (Lock outer : thread.locks) {
        kinds.add(outer.kind, kind, place);
        if (singleLocks.add(outer, inner, place)) {
          String cycle = String.join("\n  ", singleLocks.describe(true));
          Schedule.fail("the order of locks has a cycle\n  " + cycle, null);
        }
      }
    }
    thread.locks.add(inner);
  }

  void released(ControlledThread thread, Object object) {
    for (int i = thread.locks.size() - 1; i >= 0; i--) {
      if (thread.locks.get(i).object == object) {
        thread.locks.remove(i);
        return;
      }
    }
  }

  /// {@return a line for each pair of an outer and an inner kind}
  public List<String> pairs() {
    return kinds.describe(false);
  }

  /// {@return a line for each pair of kinds that is part of a cycle}
  public List<String> cycles() {
    return kinds.describe(true);
  }
}
