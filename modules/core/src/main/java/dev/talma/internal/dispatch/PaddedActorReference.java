package dev.talma.internal.dispatch;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import org.jspecify.annotations.Nullable;

/// An atomic reference to a [SchedulableActor], in a cache line of its own. The methods are those
/// of `AtomicReference`.
abstract sealed class PaddedActorReference extends Padded {
  private static final VarHandle ACTOR;

  static {
    try {
      ACTOR =
          MethodHandles.lookup()
              .findVarHandle(PaddedActorReference.class, "actor", SchedulableActor.class);
    } catch (ReflectiveOperationException e) {
      throw new ExceptionInInitializerError(e);
    }
    // The JVM links each call of a VarHandle at its first use, which needs memory.
    // In a full heap, a woken actor would then get into no queue.
    PaddedActorReference reference = empty();
    reference.setOpaque(reference.getOpaque());
    boolean _ = reference.compareAndSet(reference.getAndSet(null), null);
  }

  @SuppressWarnings("unused") // the fields only take up space
  private static final class WithPaddingAtEnd extends PaddedActorReference {
    private long p1, p2, p3, p4, p5, p6, p7;
  }

  private volatile @Nullable SchedulableActor actor;

  static PaddedActorReference empty() {
    return new WithPaddingAtEnd();
  }

  final @Nullable SchedulableActor get() {
    return actor;
  }

  final @Nullable SchedulableActor getOpaque() {
    return (SchedulableActor) ACTOR.getOpaque(this);
  }

  final void setOpaque(@Nullable SchedulableActor value) {
    ACTOR.setOpaque(this, value);
  }

  final @Nullable SchedulableActor getAndSet(@Nullable SchedulableActor value) {
    return (SchedulableActor) ACTOR.getAndSet(this, value);
  }

  final boolean compareAndSet(
      @Nullable SchedulableActor expected, @Nullable SchedulableActor value) {
    return ACTOR.compareAndSet(this, expected, value);
  }
}
