package dev.talma.internal;

import dev.talma.Context;
import dev.talma.internal.support.Nanos;
import dev.talma.internal.support.StackReserve;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;

/// Starts and cancels the timers that have a key, for one actor. A new timer replaces the timer
/// with the same key.
final class KeyedTimers<M> implements Context.Timers<M> {
  private final ActorCell<M> cell;

  KeyedTimers(ActorCell<M> cell) {
    this.cell = cell;
  }

  @Override
  public void start(Object key, M message, Duration delay) {
    Map<Object, Timer> timers = timers("Timers.start", key);
    long nanos = Nanos.notNegative(delay, "The delay");
    replace(timers, key, message, Timer.Repeat.NONE, nanos);
  }

  @Override
  public void startAtFixedRate(Object key, M message, Duration period) {
    Map<Object, Timer> timers = timers("Timers.startAtFixedRate", key);
    long nanos = Nanos.positive(period, "The period");
    replace(timers, key, message, Timer.Repeat.FIXED_RATE, nanos);
  }

  @Override
  public void startWithFixedDelay(Object key, M message, Duration delay) {
    Map<Object, Timer> timers = timers("Timers.startWithFixedDelay", key);
    long nanos = Nanos.positive(delay, "The delay");
    replace(timers, key, message, Timer.Repeat.FIXED_DELAY, nanos);
  }

  private Map<Object, Timer> timers(String what, Object key) {
    cell.requireSelf(what);
    Objects.requireNonNull(key, "key");
    StackReserve.require(4); // an overflow between two steps could leave a timer without its key
    return cell.resources().keyedTimers();
  }

  private void replace(
      Map<Object, Timer> timers, Object key, M message, Timer.Repeat repeat, long nanos) {
    Objects.requireNonNull(message, "message");
    Timer next = Timer.keyed(cell, key, message, repeat, nanos);
    Timer former = timers.put(key, next);
    if (former != null) {
      former.cancel();
    }
    Timer _ = next.start(nanos);
  }

  @Override
  public void cancel(Object key) {
    Timer former = timers("Timers.cancel", key).remove(key);
    if (former != null) {
      former.cancel();
    }
  }

  @Override
  public boolean isActive(Object key) {
    return timers("Timers.isActive", key).containsKey(key);
  }
}
