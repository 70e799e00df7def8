package dev.talma.spring;

import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.durable.Event;
import dev.talma.durable.Index;
import dev.talma.streams.ActorStream;
import dev.talma.streams.Subscribe;
import java.util.List;
import java.util.function.Function;

/// Gives the references to the named actors of one type. For each bean `ActorType<M>`, there is a
/// bean `ActorRefs<M>`, which other beans get by injection:
///
/// {@snippet :
/// @RestController
/// class DeviceController {
///   private final ActorRefs<Device> devices;
///
///   DeviceController(ActorRefs<Device> devices) {
///     this.devices = devices;
///   }
///
///   @GetMapping("/devices/{name}")
///   CompletableFuture<Integer> temperature(@PathVariable String name) {
///     return devices.get(name).askAsync(new Device.Temperature());
///   }
/// }
/// }
///
/// If several types have the same messages, `@Qualifier` with the name of the bean `ActorType<M>`
/// selects one of them.
///
/// *Threading*: every thread may call every method.
///
/// @param <M> the type of the actors' messages
public interface ActorRefs<M> {

  /// {@return the reference to the actor with this name} See
  /// [ActorSystem.actor][dev.talma.ActorSystem#actor(dev.talma.ActorType, String)].
  ///
  /// @param name the name of the actor: any string of 1 to 255 characters
  /// @throws IllegalArgumentException if the name is empty or too long
  /// @throws dev.talma.SystemClosedException if the system is closing or closed
  ActorRef<M> get(String name);

  /// {@return the events of the actor with this name, as in [ActorStream#of(dev.talma.ActorSystem,
  /// dev.talma.ActorType, String, Function)]} A controller can return them, and Spring sends them
  /// to the browser:
  ///
  /// {@snippet :
  /// @GetMapping(path = "/devices/{name}/count", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
  /// ResponseEntity<Flow.Publisher<Integer>> count(@PathVariable String name) {
  ///   return ResponseEntity.ok()
  ///       .header("X-Accel-Buffering", "no")
  ///       .body(devices.stream(name, Device.Watch::new));
  /// }
  /// }
  ///
  /// @param name the name of the actor
  /// @param message makes the message that subscribes, usually the constructor of a record
  /// @param <E> the type of the events
  <E> ActorStream<E> stream(
      String name, Function<? super ActorRef<E>, ? extends Subscribe<M, E>> message);

  /// Sends a message to a durable actor within the current `@Transactional` method. After the
  /// commit, the actor handles it once. After a rollback, it never does. A listener after the
  /// commit or rollback stores its message at once. See [dev.talma.durable.Transactions].
  ///
  /// @param name the name of the actor
  /// @param message the message
  /// @throws IllegalStateException if no transaction is active on the data source of the store
  default void sendInTransaction(String name, M message) {
    throw new UnsupportedOperationException(getClass().getName() + " has no transactions");
  }

  /// {@return a page of the names of the stored actors} See [dev.talma.ActorSystem#names].
  ///
  /// @param after the page begins after this name; the empty string for the first page
  /// @param limit the greatest number of names
  default List<String> names(String after, int limit) {
    throw new UnsupportedOperationException(getClass().getName() + " has no store");
  }

  /// {@return as [#names], only the actors whose states have a key}
  ///
  /// @param index an index of the type
  /// @param key the key
  /// @param after the page begins after this name; the empty string for the first page
  /// @param limit the greatest number of names
  default List<String> find(Index<?> index, String key, String after, int limit) {
    throw new UnsupportedOperationException(getClass().getName() + " has no store");
  }

  /// {@return a page of the events that an actor has emitted} See [dev.talma.ActorSystem#events].
  ///
  /// @param events the class that the type names in [ActorType#withEvents]
  /// @param name the name of the actor
  /// @param after the page begins after the event with this number; 0 for the first page
  /// @param limit the greatest number of events
  /// @param <E> the type of the events
  default <E> List<Event<E>> events(Class<E> events, String name, long after, int limit) {
    throw new UnsupportedOperationException(getClass().getName() + " has no store");
  }

  /// {@return the type of these actors, as for `flow.ask`} The call creates the bean of the type.
  /// So to avoid a cycle of beans, call it in the code of a workflow, and not in its bean method.
  default ActorType<M> type() {
    throw new UnsupportedOperationException(getClass().getName() + " has no type");
  }
}
