package dev.talma.internal.dispatch;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import org.jspecify.annotations.Nullable;

/// An atomic reference to a [Task], in a cache line of its own. The methods are those of
/// `AtomicReference`.
abstract sealed class TaskSlot extends Padded {
  private static final VarHandle TASK;

  static {
    try {
      TASK = MethodHandles.lookup().findVarHandle(TaskSlot.class, "task", Task.class);
    } catch (ReflectiveOperationException e) {
      throw new ExceptionInInitializerError(e);
    }
    // The JVM links each call of a VarHandle at its first use, which needs memory.
    // In a full heap, a woken actor would then get into no queue.
    TaskSlot slot = empty();
    slot.setOpaque(slot.getOpaque());
    boolean _ = slot.compareAndSet(slot.getAndSet(null), null);
  }

  @SuppressWarnings("unused") // the fields only take up space
  private static final class WithPaddingAtEnd extends TaskSlot {
    private long p1, p2, p3, p4, p5, p6, p7;
  }

  private volatile @Nullable Task task;

  static TaskSlot empty() {
    return new WithPaddingAtEnd();
  }

  final @Nullable Task get() {
    return task;
  }

  final @Nullable Task getOpaque() {
    return (Task) TASK.getOpaque(this);
  }

  final void setOpaque(@Nullable Task value) {
    TASK.setOpaque(this, value);
  }

  final @Nullable Task getAndSet(@Nullable Task value) {
    return (Task) TASK.getAndSet(this, value);
  }

  final boolean compareAndSet(@Nullable Task expected, @Nullable Task value) {
    return TASK.compareAndSet(this, expected, value);
  }
}
