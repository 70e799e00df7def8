package dev.talma.durable;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;

/// The part of a [Store] that keeps [events][Event], as JSON.
///
/// An event gets a *position* among the events of its type, but only after its commit, from
/// [#head]. So a reader that has passed a position never gets a further event below it. Positions
/// begin with 1, keep the order of each actor's events, and can have gaps.
///
/// *Threading and failure*: as for [Store], but any thread may call each method.
public interface EventStore {
  /// {@return for each actor the number of its last event, even if that is deleted; 0 for none}
  ///
  /// @param actors at most 1,000 actors
  List<Long> lastNumbers(List<ActorId> actors);

  /// {@return a page of the events of an actor, in their order}
  ///
  /// @param actor the actor
  /// @param after the page begins after the event with this number
  /// @param limit the greatest number of events
  List<Event<String>> of(ActorId actor, long after, int limit);

  /// Gives positions to all events that were committed before this call.
  ///
  /// @param type the name of the actors' type
  /// @return the highest position of the type; 0 if it has never had an event
  long head(String type);

  /// {@return the next events of a type that have positions}
  ///
  /// @param type the name of the actors' type
  /// @param after the page begins after this position
  /// @param limit the greatest number of positions that the page covers
  Page read(String type, long after, int limit);

  /// Remembers how far a reader has come. [#deleteBefore] keeps the events after this position.
  ///
  /// @param type the name of the actors' type
  /// @param reader the name of the reader
  /// @param position the position; empty to forget the reader
  void register(String type, String reader, OptionalLong position);

  /// Deletes a limited number of old events that all registered readers have passed.
  ///
  /// @param type the name of the actors' type
  /// @param time only events from before this time are deleted
  /// @return whether there may be more to delete
  boolean deleteBefore(String type, Instant time);

  /// {@return what a reader needs to notice deleted events, and a restored store} By default, the
  /// result has only the highest position.
  ///
  /// @param type the name of the actors' type
  /// @param from the first position whose stamp is wanted
  /// @param to the last such position; at most the end of the [page][#read] after `from`
  default History history(String type, long from, long to) {
    return new History(head(type), 0, new TreeMap<>());
  }

  /// {@return the positions of the [registered][#register] readers, by their names} None by
  /// default.
  ///
  /// @param type the name of the actors' type
  default Map<String, Long> readers(String type) {
    return Map.of();
  }

  /// {@return the numbers that [#note] has stored for a reader, by their keys} None by default.
  ///
  /// @param type the name of the actors' type
  /// @param reader the name of the reader
  default Map<String, Long> notes(String type, String reader) {
    return Map.of();
  }

  /// Stores a number for a reader. By default, nothing is stored.
  ///
  /// @param type the name of the actors' type
  /// @param reader the name of the reader
  /// @param key the name of the number
  /// @param value the number; empty to delete it
  default void note(String type, String reader, String key, OptionalLong value) {}

  /// The positions that a type has. A *stamp* is a number that a position keeps in each copy of the
  /// store. If a restored store gives the position to another event, the stamp differs.
  ///
  /// @param head the highest position
  /// @param deleted [#deleteBefore] has deleted the events up to this position; 0 for none
  /// @param stamps the stamps of ranges of positions, each by the last position of its range
  record History(long head, long deleted, NavigableMap<Long, Integer> stamps) {}

  /// Events in the order of their positions.
  ///
  /// @param events the events, by their positions
  /// @param end the position after which the next page begins; the position of the call if no event
  ///   follows
  record Page(NavigableMap<Long, Event<String>> events, long end) {}
}
