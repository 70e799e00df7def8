package dev.talma.internal.observe;

import dev.talma.Cancellable;
import dev.talma.ExitReason;
import dev.talma.internal.ActorCell;
import dev.talma.internal.MessageEventTrail;
import dev.talma.internal.MessageFromRuntime;
import dev.talma.internal.support.StackReserve;
import dev.talma.observation.SystemEvent;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Publishes the [SystemEvent]s of one system to the actors that have subscribed.
public final class EventBus {
  private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();

  /// The subscription of one actor to the events of one type. This object is also the callback that
  /// runs when the actor has ended.
  public final class Subscription implements Cancellable, Consumer<ExitReason> {
    private final Class<? extends SystemEvent> type;
    private final ActorCell<?> subscriber;
    private volatile boolean over;

    /// The types of the events that the subscriber has caused while it was handling an event, one
    /// [bit][MessageEventTrail#bit] for each type.
    private volatile int caused;

    private Subscription(Class<? extends SystemEvent> type, ActorCell<?> subscriber) {
      this.type = type;
      this.subscriber = subscriber;
    }

    private void begin() {
      subscriptions.add(this);
      if (!subscriber.relations().addEndCallback(this)) {
        remove();
      }
    }

    /// Removes the subscription, because the subscriber has ended.
    @Override
    public void accept(ExitReason reason) {
      remove();
    }

    private void remove() {
      subscriptions.removeIf(each -> each == this);
    }

    /// Ends the subscription: the subscriber gets no new events, but still handles the events in
    /// its mailbox.
    @Override
    public void cancel() {
      StackReserve.require();
      remove();
      subscriber.relations().removeEndCallback(this);
    }

    /// Cancels the subscription, because the subscriber restarts or ends. After a restart, the
    /// subscriber does not get the events that still wait in its mailbox.
    void endWithRun() {
      over = true;
      cancel();
    }

    /// Whether the run that has subscribed is over, so that its waiting events have to be dropped.
    public boolean isOver() {
      return over;
    }

    private synchronized void recordCaused(int type) {
      caused |= type;
    }
  }

  /// Subscribes an actor to the events of a type, until the subscription is cancelled or the actor
  /// ends.
  Subscription subscribe(Class<? extends SystemEvent> type, ActorCell<?> subscriber) {
    StackReserve.require();
    Subscription subscription = new Subscription(type, subscriber);
    subscription.begin();
    return subscription;
  }

  public boolean hasSubscribers() {
    return !subscriptions.isEmpty();
  }

  public void publish(SystemEvent event) {
    publish(event, null);
  }

  /// Sends an event to its subscribers. To prevent feedback loops, an echo does not go to the
  /// subscribers that have caused events of its type: see [MessageEventTrail].
  ///
  /// @param cause the event trail of the message that the event is about; used if the current
  ///   thread has no event trail
  public void publish(SystemEvent event, @Nullable MessageEventTrail cause) {
    if (!hasSubscribers()) {
      return;
    }
    MessageEventTrail here = MessageEventTrail.here();
    MessageEventTrail trail = here == null ? cause : here;
    int type = MessageEventTrail.bit(event);
    for (MessageEventTrail each = trail; each != null; each = each.before()) {
      each.listener().recordCaused(type);
    }
    boolean isEcho = trail != null && trail.has(type);
    for (Subscription subscription : subscriptions) {
      if (subscription.type.isInstance(event) && !(isEcho && (subscription.caused & type) != 0)) {
        MessageEventTrail onward = MessageEventTrail.after(trail, type, subscription);
        subscription.subscriber.deliver(
            new MessageFromRuntime.OfEvent(event, subscription, onward));
      }
    }
  }
}
