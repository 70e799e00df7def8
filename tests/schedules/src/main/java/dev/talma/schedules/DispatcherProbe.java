package dev.talma.schedules;

import dev.talma.schedules.control.Schedule;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Method;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;

/// Prepares the library's dispatcher for the controlled scheduler, and checks it for lost wake-ups.
/// It uses reflection, so that the library needs no switch for these tests.
final class DispatcherProbe {
  private final Object dispatcher;
  private final Method hasWorkForIdleSlot;

  DispatcherProbe(ClassLoader loader) throws ReflectiveOperationException {
    Class<?> initializer = loader.loadClass("dev.talma.internal.ClassInitializer");
    open(initializer.getDeclaredMethod("initialize")).invoke(null);
    Class<?> type = loader.loadClass("dev.talma.internal.dispatch.Dispatcher");
    dispatcher = type.getField("SHARED").get(null);
    hasWorkForIdleSlot = open(type.getDeclaredMethod("hasWorkForIdleSlot"));

    // The dispatcher watches the JDK's pool of carriers, whose threads are not controlled. In
    // this pool, a thread waits for a carrier only if a scenario has stalled it.
    Object queues = read(read(dispatcher, "carriers"), "queues");
    open(queues.getClass().getDeclaredField("pool")).set(queues, new SimulatedPool());
  }

  /// Call this when no thread can run. The dispatcher's monitor would repair a lost wake-up a little
  /// later, so a scenario would see only a delay.
  void checkNoActorIsForgotten() {
    try {
      if ((Boolean) hasWorkForIdleSlot.invoke(dispatcher)) {
        Schedule.fail("a lost wake-up: an actor is queued, a slot is idle, no thread runs", null);
      }
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("Cannot inspect the dispatcher", e);
    }
  }

  private static Object read(Object owner, String field) throws ReflectiveOperationException {
    return open(owner.getClass().getDeclaredField(field)).get(owner);
  }

  private static <T extends AccessibleObject> T open(T member) {
    member.setAccessible(true);
    return member;
  }

  private static final class SimulatedPool extends ForkJoinPool {
    @Override
    public void execute(ForkJoinTask<?> task) {}

    @Override
    public long getQueuedTaskCount() {
      return Schedule.stalledThreads();
    }
  }
}
