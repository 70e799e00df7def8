package dev.talma.streams;

import dev.talma.ActorRef;
import dev.talma.Context;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.internal.MessageFromRuntime;
import dev.talma.plumbing.BehaviourContext;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// The subscribers that get the events of an actor. A subscriber that has ended disappears by
/// itself.
///
/// {@snippet :
/// static Actor<Device> device() {
///   return (mailbox, ctx) -> {
///     double celsius = 20;
///     var readings = Subscribers.of(ctx, Device.Watch.class);
///     for (var msg : mailbox) {
///       switch (msg) {
///         case Device.Watch watch -> readings.add(watch, new Reading(celsius));
///         case Device.Heat(double degrees) -> {
///           celsius += degrees;
///           readings.send(new Reading(celsius));
///         }
///       }
///     }
///   };
/// }
/// }
///
/// Call [#of] wherever you need this object: all calls in one run of an actor return the same
/// object. So it also works in the code of [ActorType#stateful][dev.talma.ActorType#stateful]:
///
/// {@snippet :
/// static final ActorType<Device> DEVICE =
///   ActorType.stateful(
///       "device", Device.class, Double.class,
///       () -> 20.0,
///       (celsius, message, ctx) -> {
///         var readings = Subscribers.of(ctx, Device.Watch.class);
///         return switch (message) {
///           case Device.Watch watch -> {
///             readings.add(watch, new Reading(celsius));
///             yield celsius;
///           }
///           case Device.Heat(double degrees) -> {
///             readings.send(new Reading(celsius + degrees));
///             yield celsius + degrees;
///           }
///         };
///       });
/// }
///
/// *Threading*: only the actor itself may use this object. A child of the actor passes the events
/// on, so many or slow subscribers do not slow the actor down. The child runs only while there are
/// subscribers. An actor with subscribers is not idle, see
/// [ActorType#withIdleTimeout][dev.talma.ActorType#withIdleTimeout].
///
/// *Ordering*: a subscriber gets the events in the order in which the actor sends them.
///
/// *Failure*: when the actor restarts, ends or moves, the subscriptions end. An [ActorStream] then
/// subscribes again. The subscribers of a [durable][dev.talma.ActorType#durable()] actor get an
/// event when the change that belongs to it is stored.
///
/// @param <E> the type of the events
public final class Subscribers<E> {
  private final Context<Object> ctx;

  /// The present hub and its reference; empty until the first subscriber.
  private Optional<Running<E>> hub = Optional.empty();

  /// Identifies the latest subscription of each reference. The actor adds, and the hub removes.
  private final Map<ActorRef<E>, Object> current = new ConcurrentHashMap<>();

  private record Running<E>(Hub<E> code, ActorRef<Hub.Message<E>> ref) {}

  /// The key for [BehaviourContext#ofRun].
  private record Key(Class<?> message) {}

  private Subscribers(Context<Object> ctx) {
    this.ctx = ctx;
  }

  /// {@return the subscribers that have sent this actor a message of this class}
  ///
  /// @param ctx the context of the actor
  /// @param message the class of the message
  /// @param <M> the protocol of the actor
  /// @param <E> the type of the events
  @SuppressWarnings("unchecked") // the subscribers use the context only for their own requests
  public static <M, E> Subscribers<E> of(Context<M> ctx, Class<? extends Subscribe<M, E>> message) {
    Objects.requireNonNull(message, "message");
    return BehaviourContext.of(ctx)
        .ofRun(new Key(message), () -> new Subscribers<>((Context<Object>) ctx));
  }

  /// Adds a subscriber. If the same reference has subscribed before, its new subscription replaces
  /// the old one.
  ///
  /// @param subscriber the message that this actor is handling
  /// @param first events only for this subscriber, such as the current state of the actor. The
  ///   subscriber gets them before all later events
  /// @throws IllegalStateException if this actor is not handling the message now
  @SafeVarargs
  @SuppressWarnings("varargs") // the array is only copied
  public final void add(Subscribe<?, E> subscriber, E... first) {
    register(subscriber, List.of(first), () -> {});
  }

  /// As [#add], and this actor gets a message when the subscriber has left: it has cancelled or
  /// ended, was too slow, was [completed][#complete()], or its node is lost.
  ///
  /// No message comes if the same reference has subscribed again meanwhile, or after this actor has
  /// restarted or moved. So keep a list of subscribers by their [Subscribe#to()], and not in the
  /// saved state.
  ///
  /// @param subscriber the message that this actor is handling
  /// @param onLeave the message for this actor; a full mailbox accepts it, too
  /// @param first events only for this subscriber
  /// @param <M> the protocol of the actor
  /// @throws IllegalStateException if this actor is not handling the message now
  @SafeVarargs
  @SuppressWarnings("varargs") // the array is only copied
  public final <M> void addMonitored(Subscribe<M, E> subscriber, M onLeave, E... first) {
    Objects.requireNonNull(onLeave, "onLeave");
    ActorRef<E> to = subscriber.to();
    register(
        subscriber,
        List.of(first),
        MessageFromRuntime.prepare(ctx, onLeave, () -> !current.containsKey(to)));
  }

  /// {@return the number of subscribers, on all nodes} It includes a subscriber as soon as [#add]
  /// returns, and no longer when the message of [#addMonitored] arrives.
  public int count() {
    return current.size();
  }

  @SuppressWarnings("unchecked") // deferReply refuses a message of another actor
  private void register(Subscribe<?, E> subscriber, List<E> events, Runnable tellActor) {
    ActorRef<E> to = Objects.requireNonNull(subscriber.to(), "the reference of the subscriber");
    ReplyTo<Subscribe.End> end = ctx.deferReply((Request<Object, Subscribe.End>) subscriber);
    Running<E> present = hub.filter(each -> each.code.admits()).orElseGet(this::start);
    hub = Optional.of(present);
    var subscription = new Object();
    Object former = current.put(to, subscription);
    BehaviourContext.of(ctx).onRollback(() -> current.compute(to, (_, _) -> former));
    Runnable onLeave =
        () -> {
          if (current.remove(to, subscription)) {
            tellActor.run();
          }
        };
    present.ref.send(new Hub.Add<>(to, events, end, onLeave));
  }

  private Running<E> start() {
    Hub<E> code = new Hub<>();
    return new Running<>(code, ctx.spawn(code.actor()));
  }

  /// Sends an event to all subscribers, and does not wait.
  ///
  /// @param event the event
  public void send(E event) {
    Objects.requireNonNull(event, "event");
    hub.filter(each -> each.code.hasSubscribers())
        .ifPresent(each -> each.ref.send(new Hub.Event<>(event)));
  }

  /// Tells all subscribers that there are no more events: their streams complete. Later subscribers
  /// are not affected. [#count()] falls a moment later.
  public void complete() {
    hub.filter(each -> each.code.hasSubscribers())
        .ifPresent(each -> each.ref.send(new Hub.Complete<>()));
  }
}
