package dev.talma.durable;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.internal.stored.SystemStorage;
import java.time.Instant;
import java.util.List;

/// The store of a system, as a library on top of durable actors needs it. Workflows are such a
/// library.
///
/// *Threading*: any thread. The first call for a type waits for the store. A durable actor waits as
/// long as the store needs. Other callers get a [StoreException] after the [timeout of
/// asks][dev.talma.SystemSettings#askTimeout()].
///
/// Programs do not implement this interface.
public interface Storage {

  /// {@return the storage of a system} All calls for one system return the same object.
  ///
  /// @param system the system, or a node of a cluster
  /// @throws IllegalStateException if the system has no store
  static Storage of(ActorSystem system) {
    return SystemStorage.of(system);
  }

  /// {@return a codec for single values that the actors of a type store} The store compares the
  /// classes with those that it has accepted under the same name, as it does for states.
  ///
  /// @param owner the type of the actors; it has a [journal][ActorType#withJournal()]
  /// @param storedAs the [name][ValueType#name()] of the type with which the values were written
  /// @param type the current type of the values
  /// @param <T> the type of the values
  /// @throws IllegalArgumentException if values of the type cannot be stored
  /// @throws UnreadableStateException if the current classes cannot read the stored values
  <T> ValueCodec<T> codec(ActorType<?> owner, String storedAs, ValueType<T> type);

  /// {@return the translator for the messages and replies of an actor type}
  ///
  /// @param type the name of the type
  /// @throws IllegalStateException if the system does not know the type
  /// @throws IllegalArgumentException if values of the type cannot be stored
  Translator translator(String type);

  /// {@return converts references to named actors into their type and name, and back}
  References references();

  /// {@return a page of the names of the actors that have a [label][Journal#label], sorted} No
  /// actor starts.
  ///
  /// @param type the type of the actors; it has a [journal][ActorType#withJournal()]
  /// @param label the label
  /// @param after the page begins after this name; the empty string for the first page
  /// @param limit the greatest number of names; positive
  /// @throws IllegalArgumentException if the limit is not positive
  /// @throws StoreException if the store cannot be reached
  List<String> labelled(ActorType<?> type, String label, String after, int limit);

  /// {@return whether an actor runs in this system when it gets a message} Without a cluster, all
  /// actors do. In a cluster, the answer can change at any time.
  ///
  /// @param actor the actor
  boolean isLocal(ActorId actor);

  /// {@return the codec for the events of a type} The exceptions are those of [#codec].
  ///
  /// @param type the type of the actors
  /// @param events the class that the type names in [ActorType#withEvents]
  /// @param <E> the type of the events
  <E> ValueCodec<E> events(ActorType<?> type, Class<E> events);

  /// {@return the result of [Transactions#of]}
  Transactions transactions();

  /// {@return whether the system has begun to stop its actors} From then on, an exception may be
  /// caused by the shutdown, and should not count as a failure of stored work.
  boolean isClosing();

  /// {@return when the system was created, by its own clock}
  default Instant openedAt() {
    throw new UnsupportedOperationException(getClass().getName() + " does not implement openedAt");
  }

  /// {@return the message of a stored reminder} A calendar reminder has its schedule in the text.
  ///
  /// @param type the name of the actor's type
  /// @param text see [StoredTimer#message()]
  /// @throws UnreadableStateException if the message or its schedule cannot be read
  default Object readReminder(String type, String text) {
    throw new UnsupportedOperationException(
        getClass().getName() + " does not implement readReminder");
  }
}
