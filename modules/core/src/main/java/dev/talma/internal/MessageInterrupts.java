package dev.talma.internal;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Interrupts one particular message of an actor for an operator, and never a later message.
///
/// An interrupter first adds the actor to [#targets], and then reads its message. The actor first
/// changes its message, and then reads `targets`. So either the interrupter sees the change and does
/// nothing, or the actor finds itself, waits for the interrupter, and clears the interrupt.
///
/// Both sides need a fence between their write and their read, and the actor's fence would slow each
/// message. So the interrupter provides it: it reads the stack of the actor's thread, for which the
/// JVM stops that thread, and makes its writes visible.
/// This is known as asymmetric Dekker synchronization.
final class MessageInterrupts {
  /// The actors that may have such an interrupt; null if there are none. The set is replaced under the
  /// lock of this object, and never changed.
  private volatile @Nullable Set<ActorRuntime<?>> targets;

  /// Any thread may call this.
  ///
  /// @param delivery the [ActorRuntime#delivery()] that the caller has seen
  /// @return false if the code of the actor is not in that message any more
  synchronized boolean interrupt(ActorRuntime<?> actor, Object delivery) {
    Thread thread = actor.runningThread();
    if (thread == null) {
      return false;
    }
    Set<ActorRuntime<?>> before = targets;
    Set<ActorRuntime<?>> more = before == null ? new HashSet<>() : new HashSet<>(before);
    more.add(actor);
    targets = more;
    var _ = thread.getStackTrace();
    if (!delivery.equals(actor.delivery()) || actor.runningThread() != thread) {
      targets = before;
      return false;
    }
    thread.interrupt();
    return true;
  }

  /// Called by the actor after it has changed or cleared its current message, or has left its code.
  void onMessageChanged(ActorRuntime<?> actor) {
    Set<ActorRuntime<?>> now = targets;
    if (now != null && now.contains(actor)) {
      clearInterrupt(actor);
    }
  }

  private synchronized void clearInterrupt(ActorRuntime<?> actor) {
    Set<ActorRuntime<?>> now = targets;
    if (now != null && now.contains(actor)) {
      boolean _ = Thread.interrupted(); // the KillEnforcer repeats the interrupt of a kill
      Set<ActorRuntime<?>> rest = new HashSet<>(now);
      rest.remove(actor);
      targets = rest.isEmpty() ? null : rest;
    }
  }
}
