package dev.talma.internal;

import dev.talma.ActorRef;
import dev.talma.observation.ActorSnapshot;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/// Flushes the actors of Talma that only pass messages on: those of topics, streams and groups. A
/// shutdown lets these actors pass on what they have, before it stops a receiver.
///
/// *Threading*: one thread at a time.
public final class ShutdownStreamFlush {
  /// The [code][Blueprint#code()] of these actors, in the order in which a message passes
  /// them.
  private static final List<String> STAGES =
      List.of(
          "dev.talma.streams.TopicType",
          "dev.talma.streams.Relay",
          "dev.talma.streams.Hub",
          "dev.talma.streams.Topic",
          "dev.talma.streams.Delivery");

  private static final String ROUTER = "dev.talma.routing.Router";
  private static final long PAUSE_NANOS = 50_000;

  private final LocalSystem system;
  private final List<ActorCell<?>> all = new ArrayList<>();

  /// What is left for all flushes together. An actor under a constant load is never idle.
  private long nanosLeft;

  ShutdownStreamFlush(ActorCell<?> top, long nanos) {
    this.system = top.system;
    this.nanosLeft = nanos;
    List<ActorCell<?>> groups = new ArrayList<>();
    var left = new ArrayDeque<ActorCell<?>>(top.childList());
    for (ActorCell<?> cell = left.poll(); cell != null; cell = left.poll()) {
      if (stage(cell) >= 0) {
        all.add(cell);
      } else if (!cell.hasChildren() && cell.blueprint.code().equals(ROUTER)) {
        groups.add(cell);
      }
      left.addAll(cell.childList());
    }
    all.sort(Comparator.comparingInt(ShutdownStreamFlush::stage));
    all.addAll(groups.reversed());
  }

  /// {@return the place of an actor of topics and streams on the way of a message; -1 for another}
  static int stage(ActorCell<?> cell) {
    return STAGES.indexOf(cell.blueprint.code());
  }

  /// Whether an actor is the child through which its parent has subscribed to a topic.
  static boolean isTopicSubscriber(ActorCell<?> cell) {
    return cell.blueprint.code().equals("dev.talma.streams.Topic");
  }

  /// Whether an actor is the child that passes the events of its parent on to the subscribers.
  static boolean isHub(ActorCell<?> cell) {
    return cell.blueprint.code().equals("dev.talma.streams.Hub");
  }

  /// Called after a message was sent to the actor of a topic.
  public static void onPublished(ActorRef<?> topic) {
    LocalSystem system = AbstractActorRef.of(topic).system;
    if (!system.hasPublished) {
      system.hasPublished = true;
    }
  }

  /// Whether the system of an actor has begun to stop its actors.
  public static boolean isClosing(ActorRef<?> actor) {
    return AbstractActorRef.of(actor).system.isClosing();
  }

  boolean needsFlush() {
    return system.hasPublished && nanosLeft > 0 && !all.isEmpty();
  }

  /// Waits until each of these actors has been idle once, from the first stage to the last.
  void flush() {
    system.hasPublished = false;
    long end = System.nanoTime() + nanosLeft;
    for (ActorCell<?> cell : all) {
      while (cell.state() == ActorSnapshot.State.RUNNING
          && end - System.nanoTime() > 0
          && !Thread.currentThread().isInterrupted()) {
        LockSupport.parkNanos(PAUSE_NANOS);
      }
    }
    nanosLeft = end - System.nanoTime();
  }
}
