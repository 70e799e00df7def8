package dev.talma.durable;

import dev.talma.ActorType;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;

/// The part of a [Store] that keeps the messages of [Transactions], until their receiver takes them
/// over: see [Remarks#taken()].
///
/// *Threading and failure*: as for [Store], but any thread may call each method.
public interface InboxStore {
  /// Adds a message within a transaction of the program. Does not commit.
  ///
  /// @param connection the connection of the program
  /// @param to the receiver
  /// @param message the message, as text
  /// @throws IllegalArgumentException if the connection does not lead to the database of this
  ///   store, or if the message is too large
  /// @throws SQLException if the connection fails
  void add(Connection connection, ActorId to, String message) throws SQLException;

  /// {@return the actors that have messages, each with the id of its first one, by these ids}
  ///
  /// @param limit the greatest number of actors. Only [served][Store#serves] types count
  List<Waiting> waiting(int limit);

  /// {@return the oldest messages of the served types, by their ids, each with an empty string}
  /// Unlike [#waiting], this method reads no more than it returns. The default uses that method: it
  /// has one message for each actor, and the current time.
  ///
  /// @param limit the greatest number of messages
  default List<StoredMessage> oldest(int limit) {
    Instant now = Instant.now();
    return waiting(limit).stream()
        .map(each -> new StoredMessage(each.first(), each.actor(), now, ""))
        .toList();
  }

  /// {@return a page of the names of a type that have messages, sorted} The default uses [#waiting].
  ///
  /// @param type the name of the type
  /// @param after the page begins after this name; the empty string for the first page
  /// @param limit the greatest number of names
  default List<String> names(String type, String after, int limit) {
    return waiting(100_000).stream()
        .map(Waiting::actor)
        .filter(actor -> actor.type().equals(type) && actor.name().compareTo(after) > 0)
        .map(ActorId::name)
        .sorted()
        .limit(limit)
        .toList();
  }

  /// {@return the first messages of an actor} The number of a message is its id in the inbox. A page of
  /// large messages may end early.
  ///
  /// @param actor the receiver
  /// @param limit the greatest number of messages
  List<StoredMessage> messages(ActorId actor, int limit);

  /// {@return a translator that is made without a call of the database} So it cannot wait for a
  /// lock of the program's transaction. It does not compare the classes with the stored ones.
  ///
  /// @param type the type
  /// @param references converts references to named actors into their type and name, and back
  Translator uncheckedTranslator(ActorType<?> type, References references);

  /// {@return as [#uncheckedTranslator], a codec for single values}
  ///
  /// @param owner the type of the actors that store the values
  /// @param type the type of the values
  /// @param references converts references to named actors into their type and name, and back
  /// @param <T> the type of the values
  <T> ValueCodec<T> uncheckedCodec(ActorType<?> owner, ValueType<T> type, References references);

  /// An actor that has messages.
  ///
  /// @param actor the actor
  /// @param first the id of its first message
  record Waiting(ActorId actor, long first) {}
}
