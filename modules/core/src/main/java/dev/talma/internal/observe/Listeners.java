package dev.talma.internal.observe;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Cancellable;
import dev.talma.Overflow;
import dev.talma.internal.AbstractActorRef;
import dev.talma.internal.ActorCell;
import dev.talma.internal.ActorThreadLookup;
import dev.talma.internal.Ties;
import dev.talma.observation.SystemEvent;
import java.util.Objects;
import java.util.function.Consumer;

/// Subscribes the program's actors and functions to the [EventBus] of a system.
public final class Listeners {
  private static final int CAPACITY = 100_000;

  private Listeners() {}

  public static <E extends SystemEvent> Cancellable subscribe(
      EventBus events, Class<E> type, ActorRef<? super E> subscriber) {
    Objects.requireNonNull(type, "type");
    EventBus.Subscription subscription = events.subscribe(type, subscriber(subscriber));
    return Ties.subscription(subscription, subscription::endWithRun);
  }

  /// {@return the actor of this system to which a reference leads} The reference of a named actor
  /// in a cluster leads to its name. While such an actor starts, only its own thread finds it.
  private static ActorCell<?> subscriber(ActorRef<?> ref) {
    AbstractActorRef<?> known = AbstractActorRef.of(ref);
    ActorCell<?> self = ActorThreadLookup.currentCell();
    if (self != null && self.publicRef() == known) {
      return self;
    }
    ActorCell<?> here = AbstractActorRef.here(known);
    return here == null ? AbstractActorRef.local(known) : here;
  }

  /// Starts an actor that calls a function, so that the function cannot block the source of an event.
  public static <E extends SystemEvent> Cancellable start(
      ActorCell<?> owner, Class<E> type, Consumer<? super E> listener) {
    Objects.requireNonNull(type, "type"); // check this before the actor starts
    Objects.requireNonNull(listener, "listener");
    Actor<E> listening =
        Actor.<E>handler(() -> (event, ctx) -> tell(listener, event))
            .bounded(CAPACITY, Overflow.DROP_NEWEST);
    ActorRef<E> ref = owner.system().start(owner, null, listening, child -> {});
    EventBus.Subscription subscription =
        owner.system().events().subscribe(type, AbstractActorRef.local(ref));
    return Cancellable.endingWithRun(() -> {
      subscription.cancel();
      ref.stop();
    });
  }

  private static <E> void tell(Consumer<? super E> listener, E event) {
    try {
      listener.accept(event);
    } catch (Throwable e) { // the listener still gets the next event
      RuntimeLog.logListenerFailure(event, e);
    }
  }
}
