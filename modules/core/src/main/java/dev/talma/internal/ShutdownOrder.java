package dev.talma.internal;

import dev.talma.internal.support.ActorNames;
import dev.talma.internal.support.Nanos;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Chooses which actors without a parent a closing system stops next. They stop in the reverse order
/// of their start, with two exceptions: the [ShutdownStreamFlush] come last, and the actors of a named type stop
/// together if the [ShutdownPace] says so.
///
/// Programs rely on that order, so named actors stop together only if they would need more than 90
/// % of the timeout. They never overtake a spawned actor.
///
/// Before the first stop, the system waits only for the conveyors. If it waited until all actors
/// are idle, one endless job would delay each close. If it waited for the jobs of task supervisors,
/// a job that keeps sending could flood an actor that has to stop.
///
/// *Threading*: one thread at a time.
final class ShutdownOrder {
  final ShutdownStreamFlush streamFlush;
  final ShutdownRestarts restarts;
  final ShutdownStarts shutdownStarts;
  final ActorCell<?> top;
  private final ShutdownPace pace;
  private final long begin = System.nanoTime();
  private final Deque<ActorCell<?>> left = new ArrayDeque<>();

  /// Whether this close has killed an actor at its stop timeout. Any thread may use this field.
  volatile boolean hasKilled;

  /// The type of the named actors that are stopping; null if there are none.
  private @Nullable String measured;

  private long toldAt;

  /// @param timeout the nanoseconds until the system is killed
  ShutdownOrder(ActorCell<?> top, long timeout) {
    this.top = top;
    this.shutdownStarts = new ShutdownStarts(top);
    this.restarts = new ShutdownRestarts(top.system);
    this.pace = new ShutdownPace(timeout);
    this.streamFlush =
        new ShutdownStreamFlush(
            top, Math.min(timeout, Nanos.of(top.system.settings().shutdownTimeout())) / 4);
  }

  long elapsed() {
    return System.nanoTime() - begin;
  }

  private static @Nullable String typeOf(ActorCell<?> cell) {
    return ActorNames.typeIn(cell.givenName);
  }

  /// {@return the actors to stop now; none if all have ended} Called when the former ones have ended.
  List<ActorCell<?>> next() {
    if (left.isEmpty()) {
      plan();
    }
    long now = elapsed();
    if (measured != null) {
      pace.stopped(measured, now - toldAt);
    }
    toldAt = now;
    measured = null;
    if (left.isEmpty()) {
      return List.of();
    }
    String type = typeOf(left.getFirst());
    if (type == null) {
      return List.of(left.removeFirst());
    }
    List<ActorCell<?>> next = take(type, pace.batch(type, now));
    pace.add(type, -next.size());
    measured = type;
    next.forEach(shutdownStarts::stops);
    return next;
  }

  private void plan() {
    List<ActorCell<?>> last = new ArrayList<>();
    for (ActorCell<?> cell : top.childList().reversed()) {
      (ShutdownStreamFlush.stage(cell) < 0 ? left : last).add(cell);
      String type = typeOf(cell);
      if (type != null) {
        pace.add(type, 1);
      }
    }
    last.sort(Comparator.comparingInt(ShutdownStreamFlush::stage));
    left.addAll(last);
  }

  /// {@return the actors of a type, up to the next spawned actor}
  private List<ActorCell<?>> take(String type, int most) {
    List<ActorCell<?>> taken = new ArrayList<>();
    List<ActorCell<?>> passed = new ArrayList<>();
    while (taken.size() < most && !left.isEmpty() && left.getFirst().isNamed) {
      ActorCell<?> cell = left.removeFirst();
      (type.equals(typeOf(cell)) ? taken : passed).add(cell);
    }
    passed.reversed().forEach(left::addFirst);
    return taken;
  }
}
