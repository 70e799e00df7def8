package dev.talma.internal.support;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A generic class with its type arguments.
///
/// @param raw the class
/// @param arguments one type for each type parameter of the class
public record GenericType(Class<?> raw, List<Type> arguments) implements ParameterizedType {

  /// Throws an exception if the class has another number of type parameters.
  public GenericType {
    arguments = List.copyOf(arguments);
    if (raw.getTypeParameters().length != arguments.size()) {
      throw new IllegalArgumentException(
          "%s has %d type parameters, but was given %d type arguments"
              .formatted(raw.getName(), raw.getTypeParameters().length, arguments.size()));
    }
  }

  @Override
  public Type[] getActualTypeArguments() {
    return arguments.toArray(Type[]::new);
  }

  @Override
  public Type getRawType() {
    return raw;
  }

  @Override
  public @Nullable Type getOwnerType() {
    return raw.getDeclaringClass();
  }
}
