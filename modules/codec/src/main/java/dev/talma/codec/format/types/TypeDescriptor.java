package dev.talma.codec.format.types;

import java.util.List;
import java.util.Optional;

/// An entry in the table of types that a node sends to its peers. Each entry describes one type: a
/// record, an enum, a sealed type, or a plain value such as `String`. The name of an entry is the
/// class name, with the type arguments if there are any.
public sealed interface TypeDescriptor {

  /// {@return the name of the type, which is the same on all nodes}
  String name();

  /// {@return the kind of the type in words}
  default String kind() {
    return switch (this) {
      case OfRecord _ -> "a record";
      case OfEnum _ -> "an enum";
      case OfUnion _ -> "a sealed type";
      case OfValue _ -> "a plain value";
    };
  }

  /// A record. On the wire, a record consists of the values of its fields, one after the other. A
  /// record without fields takes one byte. So every value takes at least one byte, and a peer
  /// cannot announce a list with more elements than there are bytes.
  ///
  /// @param name its name
  /// @param fields the fields of the record, in order
  /// @param constructors for each constructor the indexes of the fields that it takes; the
  ///   canonical constructor comes first
  /// @param guessed the constructors for which nothing confirms that they take these fields
  /// @param removed the fields that the annotation [dev.talma.codec.Removed] names
  /// @param reply the type of the reply, if the record is a request
  record OfRecord(
      String name,
      List<Field> fields,
      List<List<Integer>> constructors,
      List<List<Integer>> guessed,
      List<String> removed,
      Optional<WireType> reply)
      implements TypeDescriptor {}

  /// A field of a record.
  ///
  /// @param name its name
  /// @param type its type
  /// @param nullable whether the field can be null. On the wire, such a field begins with one byte:
  ///   0 for null, and 1 before a value
  /// @param hasDefault whether the class has a value of its own for data without the field
  record Field(String name, WireType type, boolean nullable, boolean hasDefault) {
    boolean canBeAbsent() {
      return hasDefault || type.hasDefault();
    }
  }

  /// An enum. On the wire, an enum constant is the index of the constant.
  ///
  /// @param name its name
  /// @param constants the names of the constants, in order
  record OfEnum(String name, List<String> constants) implements TypeDescriptor {}

  /// A sealed type. On the wire, a value of a sealed type is the number of its record or enum type,
  /// then the record or the constant.
  ///
  /// @param name its name
  /// @param members the numbers of the records and enums that the type permits
  record OfUnion(String name, List<Integer> members) implements TypeDescriptor {}

  /// A message type or state type that is neither a record, nor an enum, nor a sealed type, such as
  /// `String` or `List<shop.Item>`.
  ///
  /// @param name its name
  /// @param type its description
  record OfValue(String name, WireType type) implements TypeDescriptor {}
}
