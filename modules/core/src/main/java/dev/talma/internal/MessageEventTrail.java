package dev.talma.internal;

import dev.talma.internal.observe.EventBus;
import dev.talma.observation.SystemEvent;
import org.jspecify.annotations.Nullable;

/// The trail of the events that led to the current action of an actor, and of the listeners that
/// handled them. Without trails, a listener that causes events could get its own events forever.
///
/// A listener that handles an event puts a trail on each message that it sends and each actor that
/// it starts. These messages and actors pass the trail on, for at most 8 hops.
///
/// An event is an *echo* if its type is already on the trail. Listeners that have caused events of
/// this type do not get the echo. All other listeners get the echo.
///
/// A trail has to end, or the events of a long conversation would stay hidden from the listener
/// forever. Hiding an echo from all listeners would mislead one that only counts, as the testkit's
/// does. A rate limit would hide unrelated events.
///
/// A trail does not follow other threads, timers or nodes, and all listeners get the event of an
/// orderly stop. So a listener can still loop if it starts a short-lived actor for each end.
///
/// @param types the types of all events on the trail, one bit for each type
/// @param hops the number of messages and actors between the last event and the current action
/// @param listener the listener that handled the last event
/// @param before the trail that led to the last event; null if there is none
public record MessageEventTrail(
    int types, int hops, EventBus.Subscription listener, @Nullable MessageEventTrail before) {
  private static final int MAX_HOPS = 8;

  /// {@return the trail of the actor that runs on the current thread; null if there is none}
  public static @Nullable MessageEventTrail here() {
    return of(ActorThreadLookup.currentCell());
  }

  /// {@return the trail of the current action of an actor; null if there is none}
  static @Nullable MessageEventTrail of(@Nullable ActorCell<?> cell) {
    if (!(cell instanceof ActorRuntime<?> runtime)) {
      return null;
    }
    Envelope current = runtime.current;
    Envelope received = runtime.received;
    if (received == null && current != null && current.getClass() == Envelope.class) {
      return null; // most messages have no trail
    }
    if (current == null && received == null) {
      ActorResources has = runtime.resourcesIfAny();
      return has == null ? null : has.trail;
    }
    MessageEventTrail trail = current == null ? null : current.trail();
    return trail != null || received == null ? trail : received.trail();
  }

  /// {@return the trail for a message that an actor sends now, or for a child that it starts now}
  static @Nullable MessageEventTrail onward(@Nullable ActorCell<?> cell) {
    MessageEventTrail trail = of(cell);
    return trail == null || trail.hops == MAX_HOPS
        ? null
        : new MessageEventTrail(trail.types, trail.hops + 1, trail.listener, trail.before);
  }

  /// {@return the trail for the actions of a listener that handles an event}
  ///
  /// @param type the type of the event, see [#bit(SystemEvent)]
  /// @param before the trail that led to the event; null if there is none
  public static MessageEventTrail after(
      @Nullable MessageEventTrail before, int type, EventBus.Subscription listener) {
    return new MessageEventTrail(before == null ? type : type | before.types, 0, listener, before);
  }

  public boolean has(int type) {
    return (types & type) != 0;
  }

  /// {@return the bit for the type of an event}
  public static int bit(SystemEvent event) {
    return switch (event) {
      case SystemEvent.Started _ -> 1;
      case SystemEvent.Crashed _ -> 2;
      case SystemEvent.Restarting _ -> 4;
      case SystemEvent.Stopped _ -> 8;
      case SystemEvent.DeadLettered _ -> 16;
      case SystemEvent.Deadlocked _ -> 32;
    };
  }

  /// Called when the actor has crashed: the events after the crash get the trail of the message
  /// that crashed the actor.
  static void keep(ActorRuntime<?> cell) {
    MessageEventTrail trail = of(cell);
    if (trail != null) {
      cell.resources().trail = trail;
    }
  }

  /// Called when the actor waits for messages: its next action gets its trail from the next
  /// message.
  static void forget(ActorRuntime<?> cell) {
    ActorResources has = cell.resourcesIfAny();
    if (has != null) {
      has.trail = null;
    }
  }
}
