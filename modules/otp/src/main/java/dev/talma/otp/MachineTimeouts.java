package dev.talma.otp;

import dev.talma.Cancellable;
import dev.talma.ReplyTo;
import dev.talma.plumbing.BehaviourContext;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The timeouts of one state machine.
///
/// A timeout of zero needs no timer. The event of such a timeout waits in [PendingEvents], where
/// the timeout can still be cancelled. A durable machine [stores][StoredTimeouts] its other timeouts,
/// apart from those that end with its run anyway: the event timeout, and one for a deferred reply.
final class MachineTimeouts<M> {
  private final BehaviourContext<M> ctx;
  private final PendingEvents<M> pending;
  private final Map<TimeoutKey, Running> running = new HashMap<>(2);

  /// Null unless the machine is durable.
  private final @Nullable StoredTimeouts<M> stored;

  private record Running(Cancellable timer, Object content) {}

  MachineTimeouts(BehaviourContext<M> ctx, PendingEvents<M> pending) {
    this.ctx = ctx;
    this.pending = pending;
    this.stored = ctx.isDurable() ? new StoredTimeouts<>(ctx) : null;
  }

  /// @param state the state of the machine after the transition
  void apply(TransitionAction.Timing action, Object state) {
    switch (action) {
      case TransitionAction.SetTimeout(var key, var time, var content) ->
          set(key, time, content, state);
      case TransitionAction.UpdateTimeout(var key, var content) -> {
        Running existing = running.get(key);
        if (existing == null) {
          set(key, storedTimeLeft(key, state).orElse(Duration.ZERO), content, state);
        } else {
          running.put(key, new Running(existing.timer, content));
        }
      }
      case TransitionAction.CancelTimeout(var key) -> cancel(key);
    }
  }

  private void set(TimeoutKey key, Duration time, Object content, Object state) {
    cancel(key);
    if (time.isZero()) {
      pending.addZeroTimeout(key, key.event(content));
    } else if (stored != null
        && !key.equals(TimeoutKey.EVENT)
        && !(content instanceof ReplyTo<?>)) {
      stored.set(key, time, content, state);
    } else {
      M tick = new ServerMessage.TimeoutTick(key).asMessage();
      running.put(key, new Running(ctx.schedule(tick, time), content));
    }
  }

  /// {@return the remaining time of a stored timeout, zero if it is due; empty if it is not stored}
  Optional<Duration> storedTimeLeft(TimeoutKey key, Object state) {
    return stored == null || key.equals(TimeoutKey.EVENT)
        ? Optional.empty()
        : stored
            .due(key, state)
            .map(due -> Duration.between(ctx.system().settings().timeSource().now(), due))
            .map(left -> left.isNegative() ? Duration.ZERO : left);
  }

  void cancel(TimeoutKey key) {
    Running existing = running.remove(key);
    if (existing != null) {
      existing.timer.cancel();
    } else {
      boolean _ = pending.removeZeroTimeout(key);
    }
    if (stored != null && !key.equals(TimeoutKey.EVENT)) {
      stored.cancel(key);
    }
  }

  /// Called when a transition stops the machine. Its timers end with its run.
  void onStop() {
    if (stored != null) {
      ctx.cancelStoredTimeouts();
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
