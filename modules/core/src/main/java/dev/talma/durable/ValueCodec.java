package dev.talma.durable;

import java.util.Optional;

/// Converts the values of one [ValueType] to JSON, and back. Every thread may use a codec.
///
/// @param <T> the type of the values
public interface ValueCodec<T> {

  /// {@return a value as JSON}
  ///
  /// @param value the value
  /// @throws IllegalArgumentException if the value cannot be stored; the message names the place
  String write(T value);

  /// {@return a value as JSON; empty if the JSON would be too long} Talma's codecs stop encoding soon
  /// after the limit. By default, this method calls [#write].
  ///
  /// @param value the value
  /// @param maxLength the greatest number of characters
  /// @throws IllegalArgumentException if the value cannot be stored
  default Optional<String> writeUpTo(T value, int maxLength) {
    return Optional.of(write(value)).filter(json -> json.length() <= maxLength);
  }

  /// {@return a codec with the same format for the results of work that is done, such as a step} A
  /// rejection cannot take back such work. So Talma's codecs accept a bean there that has a value in a
  /// field which Jackson ignores. By default, this method returns this codec.
  default ValueCodec<T> forResults() {
    return this;
  }

  /// {@return a value}
  ///
  /// @param json a result of [#write], maybe from an older version of the classes
  /// @throws UnreadableStateException if the current classes cannot read the text
  T read(String json);

  /// {@return a value for code that is replayed, and so must see the same value each time} By default,
  /// this method calls [#read].
  ///
  /// @param json as for [#read]
  /// @throws UnreadableStateException also if a constructor for older data gives different values
  default T readRepeatably(String json) {
    return read(json);
  }

  /// {@return a value that another program has written} Unlike [#read], this method should reject
  /// an unknown field, and a missing one without a default. By default, it calls [#read].
  ///
  /// @param json the value
  /// @throws UnreadableStateException if the text does not fit the current classes
  default T readStrictly(String json) {
    return read(json);
  }
}
