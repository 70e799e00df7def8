package dev.talma.internal.dispatch;

import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// A CPU slot is the right to run handler actors on one core. It also contains the actors that wait
/// for this right. By default, there are as many slots as cores. A worker needs a slot to run
/// actors. When the worker blocks, it loses the slot.
final class CpuSlot {
  /// The worker that has the slot; null while the slot is idle.
  final AtomicReference<@Nullable Worker> owner = new AtomicReference<>();

  /// The last actor that the owner has made ready to run. This actor runs next, while its message
  /// is still in the processor's cache.
  final PaddedActorReference runNext = PaddedActorReference.empty();

  /// More actors that are ready. Only the owner adds actors; any worker may remove them.
  final ConcurrentLinkedQueue<SchedulableActor> runQueue = new ConcurrentLinkedQueue<>();

  // only the BlockedWorkerMonitor uses the following fields

  /// How many messages the worker `seenOwner` had handled at the monitor's last check.
  long seenTicks;

  /// The worker that had the slot at the monitor's last check.
  @Nullable Worker seenOwner;

  /// The time since which the monitor has seen no progress of the worker `seenOwner`.
  long seenSince;

  /// The time since which the owner has been ready to run, but has had no actor.
  long betweenSince;

  /// Takes the actor in [#runNext]. Returns null if there is none.
  @Nullable SchedulableActor takeNext() {
    // the first condition saves an atomic operation
    return runNext.get() == null ? null : runNext.getAndSet(null);
  }

  boolean hasWork() {
    return runNext.get() != null || !runQueue.isEmpty();
  }
}
