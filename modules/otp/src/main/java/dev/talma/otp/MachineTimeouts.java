package dev.talma.otp;

import dev.talma.Cancellable;
import dev.talma.Context;
import java.util.HashMap;
import java.util.Map;

/// The timeouts of one state machine.
///
/// A timeout of zero needs no timer. The event of such a timeout waits in [PendingEvents], where
/// the timeout can still be cancelled.
final class MachineTimeouts<M> {
  private final Context<M> ctx;
  private final PendingEvents<M> pending;
  private final Map<TimeoutKey, Running> running = new HashMap<>(2);

  private record Running(Cancellable timer, Object content) {}

  MachineTimeouts(Context<M> ctx, PendingEvents<M> pending) {
    this.ctx = ctx;
    this.pending = pending;
  }

  void apply(TransitionAction.Timing action) {
    switch (action) {
      case TransitionAction.SetTimeout(var key, var time, var content) -> {
        cancel(key);
        if (time.isZero()) {
          pending.addZeroTimeout(key, key.event(content));
        } else {
          M tick = new ServerMessage.TimeoutTick(key).asMessage();
          running.put(key, new Running(ctx.schedule(tick, time), content));
        }
      }
      case TransitionAction.UpdateTimeout(var key, var content) -> {
        Running existing = running.get(key);
        if (existing == null) {
          pending.addZeroTimeout(key, key.event(content)); // as if it had been set to zero
        } else {
          running.put(key, new Running(existing.timer, content));
        }
      }
      case TransitionAction.CancelTimeout(var key) -> cancel(key);
    }
  }

  void cancel(TimeoutKey key) {
    Running existing = running.remove(key);
    if (existing != null) {
      existing.timer.cancel();
    } else {
      boolean _ = pending.removeZeroTimeout(key);
    }
  }

  /// {@return the event for a timeout whose timer has fired}
  Event<M> eventOf(TimeoutKey key) {
    Running over = running.remove(key);
    if (over == null) {
      throw new IllegalStateException("a tick of a cancelled timeout: " + key);
    }
    return key.event(over.content);
  }
}
