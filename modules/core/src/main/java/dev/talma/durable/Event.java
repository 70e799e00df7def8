package dev.talma.durable;

import java.time.Instant;
import java.util.function.Function;

/// An event that a durable actor has [emitted][dev.talma.Context#emit].
///
/// @param name the name of the actor
/// @param number the events of an actor have the numbers 1, 2, 3, and so on. No number is used
///   twice
/// @param time when the actor has emitted the event, by the clock of its system
/// @param value the event
/// @param <E> the type of the event
public record Event<E>(String name, long number, Instant time, E value) {
  /// {@return this event with another value}
  ///
  /// @param convert makes the new value from the current one
  /// @param <T> the type of the new value
  public <T> Event<T> map(Function<? super E, ? extends T> convert) {
    return new Event<>(name, number, time, convert.apply(value));
  }
}
