package dev.talma.durable;

import java.time.Instant;
import java.util.List;
import java.util.NavigableMap;
import java.util.OptionalLong;

/// The part of a [Store] of format 4 that keeps [events][Event], as JSON.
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

  /// Events in the order of their positions.
  ///
  /// @param events the events, by their positions
  /// @param end the position after which the next page begins; the position of the call if no event
  ///   follows
  record Page(NavigableMap<Long, Event<String>> events, long end) {}
}
