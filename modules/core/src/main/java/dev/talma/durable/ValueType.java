package dev.talma.durable;

import dev.talma.internal.support.GenericType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The type of a stored value, with its type arguments. For a type that has no factory method here,
/// make an anonymous subclass: `new ValueType<Map<String, Room>>() {}`.
///
/// @param <T> the type of the values
public class ValueType<T> {
  private final Type type;
  private final String name;

  /// Takes the type from the type argument of the subclass.
  ///
  /// @throws IllegalArgumentException if the subclass gives no type argument
  protected ValueType() {
    if (!(getClass().getGenericSuperclass() instanceof ParameterizedType given)
        || given.getRawType() != ValueType.class) {
      throw new IllegalArgumentException(
          getClass().getName() + " names no type; write new ValueType<List<Room>>() {}");
    }
    this.type = given.getActualTypeArguments()[0];
    this.name = nameOf(type);
  }

  private ValueType(Type type) {
    this.type = type;
    this.name = nameOf(type);
  }

  /// {@return the type of a class without type parameters}
  ///
  /// @param type the class
  /// @param <T> the type of the values
  public static <T> ValueType<T> of(Class<T> type) {
    return new ValueType<>(Objects.requireNonNull(type, "the class of the value"));
  }

  /// {@return the type of a list}
  ///
  /// @param element the class of the elements
  /// @param <E> the type of the elements
  public static <E> ValueType<List<E>> listOf(Class<E> element) {
    return new ValueType<>(new GenericType(List.class, List.of(element)));
  }

  /// {@return the type of a generic class} The compiler cannot check that `T` is this type.
  ///
  /// @param raw the class
  /// @param arguments one type for each type parameter of the class
  /// @param <T> the type of the values
  /// @throws IllegalArgumentException if the class has another number of type parameters
  public static <T> ValueType<T> generic(Class<? super T> raw, ValueType<?>... arguments) {
    return new ValueType<>(
        new GenericType(raw, Stream.of(arguments).map(ValueType::type).toList()));
  }

  private static String nameOf(Type type) {
    if (type instanceof ParameterizedType generic) {
      return Stream.of(generic.getActualTypeArguments())
          .map(ValueType::nameOf)
          .collect(Collectors.joining(",", nameOf(generic.getRawType()) + "<", ">"));
    }
    return type.getTypeName().replace(" ", "");
  }

  /// {@return the type}
  public final Type type() {
    return type;
  }

  /// {@return the name of the type, without spaces, such as `java.util.List<com.example.Room>`}
  public final String name() {
    return name;
  }

  @Override
  public final boolean equals(Object other) {
    return other instanceof ValueType<?> that && name.equals(that.name);
  }

  @Override
  public final int hashCode() {
    return name.hashCode();
  }

  /// {@return the [name][#name()]}
  @Override
  public final String toString() {
    return name;
  }
}
