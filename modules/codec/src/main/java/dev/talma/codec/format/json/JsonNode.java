package dev.talma.codec.format.json;

import java.util.List;
import java.util.Map;

/// A parsed JSON value.
sealed interface JsonNode {

  /// An object.
  ///
  /// @param fields the fields, in their order
  record Fields(Map<String, JsonNode> fields) implements JsonNode {}

  /// An array.
  ///
  /// @param items the elements, in their order
  record Items(List<JsonNode> items) implements JsonNode {}

  /// A string.
  ///
  /// @param text the string without quotes
  record Text(String text) implements JsonNode {}

  /// A number.
  ///
  /// @param digits the characters of the number, so that no precision is lost
  record Digits(String digits) implements JsonNode {}

  /// A boolean.
  ///
  /// @param value true or false
  record Flag(boolean value) implements JsonNode {}

  /// A null.
  enum Null implements JsonNode {
    /// The only instance.
    NULL
  }

  /// {@return the kind of the node in words, for error messages} They must not quote a value.
  default String words() {
    return switch (this) {
      case Fields _ -> "an object";
      case Items _ -> "an array";
      case Text _ -> "a text";
      case Digits _ -> "a number";
      case Flag _ -> "a boolean";
      case Null _ -> "null";
    };
  }
}
