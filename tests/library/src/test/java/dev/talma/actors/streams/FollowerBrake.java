package dev.talma.actors.streams;

import dev.talma.ActorRef;
import dev.talma.Cancellable;
import dev.talma.internal.ActorThreadLookup;
import dev.talma.spi.TimeSource;
import dev.talma.streams.ActorStream;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Stops the hidden follower of a stream, as a busy processor or a lost lease does. A follower reads
/// the clock before it passes an event on, so this real clock lets it wait at a gate there.
public final class FollowerBrake implements TimeSource {
  private static final StackWalker STACK =
      StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

  private final Map<ActorRef<?>, Gate> held = new ConcurrentHashMap<>();

  /// {@return the gate at which the follower waits with its next event}
  ///
  /// @param follower the reference in the message that subscribes
  public Gate hold(ActorRef<?> follower) {
    return held.computeIfAbsent(follower, _ -> Gate.closed("follower", Duration.ofMinutes(1)));
  }

  /// Lets all followers continue.
  public void release() {
    held.values().forEach(Gate::open);
    held.clear();
  }

  @Override
  public long nanoTime() {
    ActorRef<?> actor = ActorThreadLookup.currentCell();
    Gate gate = actor == null ? null : held.get(actor);
    if (gate != null
        && STACK.getCallerClass().getPackage().equals(ActorStream.class.getPackage())) {
      try {
        gate.pass();
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    }
    return TimeSource.system().nanoTime();
  }

  @Override
  public Cancellable schedule(Duration delay, Runnable task) {
    return TimeSource.system().schedule(delay, task);
  }
}
