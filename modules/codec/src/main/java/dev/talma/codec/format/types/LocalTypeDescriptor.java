package dev.talma.codec.format.types;

import java.lang.reflect.Type;

/// A type that this node can send or store, and that has a name and a number in the table of types.
/// Other types, such as the list in a field, have no entry in the table. [TypeGraphWalker] first
/// creates all instances. When all instances exist, [TypeGraphWalker] adds the fields and subtypes,
/// because types can refer to each other.
public abstract sealed class LocalTypeDescriptor implements ValueWriter
    permits LocalRecord, LocalEnum, LocalUnion, LocalValueDescriptor {
  public final int number;
  public final String name;
  public final Type type;

  LocalTypeDescriptor(int number, String name, Type type) {
    this.number = number;
    this.name = name;
    this.type = type;
  }

  /// {@return whether `value.getClass()` is enough to find this type} The result is false for
  /// sealed types and for generic types: `Pair<Integer>` and `Pair<String>` have the same class.
  public final boolean isByClass() {
    return type instanceof Class<?> && !(this instanceof LocalUnion);
  }

  /// {@return the description of this type for other nodes}
  public abstract TypeDescriptor descriptor();

  @Override
  public String toString() {
    return name;
  }
}
