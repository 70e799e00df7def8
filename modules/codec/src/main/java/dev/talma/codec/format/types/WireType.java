package dev.talma.codec.format.types;

/// Describes the type of a field, an element or a reply in the table of types. With the description
/// of a type, another node can skip a value, and can check whether its own type fits.
public sealed interface WireType {

  /// A simple type, such as int or String.
  ///
  /// @param kind the type
  record Plain(Scalar kind) implements WireType {}

  /// A list, a set or an array. On the wire, a list, set or array is the number of elements, then
  /// the elements.
  ///
  /// @param element the type of the elements
  record Sequence(WireType element) implements WireType {}

  /// A map. On the wire, a map is the number of entries, then each key with its value.
  ///
  /// @param key the type of the keys
  /// @param value the type of the values
  record Mapping(WireType key, WireType value) implements WireType {}

  /// An Optional.
  ///
  /// @param value the type of the value in the Optional
  record Maybe(WireType value) implements WireType {}

  /// A reference to an actor.
  ///
  /// @param protocol the name of the actor's protocol
  record Reference(String protocol) implements WireType {}

  /// A class with a [SubstituteConversion]. On the wire, a value is its substitute.
  ///
  /// @param name the simple name of the class
  /// @param substitute the type of the substitutes
  record Converted(String name, WireType substitute) implements WireType {}

  /// A record, an enum or a sealed type, which has its own entry in the table.
  ///
  /// @param number the index of the type's entry in the table
  record Named(int number) implements WireType {}

  /// {@return whether a missing field of this type has a default value: empty, zero or false}
  default boolean hasDefault() {
    return switch (this) {
      case Plain(Scalar kind) -> kind.hasDefault();
      case Sequence _, Mapping _, Maybe _ -> true;
      case Reference _, Named _, Converted _ -> false;
    };
  }

  /// {@return the type in words}
  default String text(TypeTable table) {
    return switch (this) {
      case Plain(Scalar kind) -> kind.text;
      case Sequence(WireType element) -> "List of " + element.text(table);
      case Mapping(WireType key, WireType value) ->
          "Map of " + key.text(table) + " to " + value.text(table);
      case Maybe(WireType value) -> "Optional of " + value.text(table);
      case Reference(String protocol) -> "ActorRef of " + protocol;
      case Converted(String name, WireType substitute) -> name + " as " + substitute.text(table);
      case Named(int number) -> table.descriptor(number).name();
    };
  }
}
