package dev.talma.codec.format.types;

import dev.talma.Request;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds the type of the reply to a request. A request class implements `Request<M, R>`, and the
/// type of its reply is the type argument for `R`.
public final class ReplyType {
  private ReplyType() {}

  /// {@return the type of the reply, in the normal form of [TypeNormalizer]; empty if the class is
  /// no request}
  ///
  /// @param type the type of the request, in the normal form of [TypeNormalizer]
  static Optional<Type> of(Type type) {
    Class<?> raw = TypeNormalizer.raw(type);
    Map<TypeVariable<?>, Type> known = arguments(type);
    for (Type each : supertypes(raw)) {
      Type above = TypeNormalizer.normal(each, known);
      if (above instanceof TypeNormalizer.Generic(Class<?> it, List<Type> arguments)
          && it == Request.class) {
        return Optional.of(arguments.get(1));
      }
      if (Request.class.isAssignableFrom(TypeNormalizer.raw(above))) {
        return above == Request.class ? Optional.of(Object.class) : of(above);
      }
    }
    return Optional.empty();
  }

  static List<Type> supertypes(Class<?> type) {
    List<Type> all = new ArrayList<>(List.of(type.getGenericInterfaces()));
    Optional.ofNullable(type.getGenericSuperclass()).ifPresent(all::add);
    return all;
  }

  /// {@return the type argument of each type variable of a generic type}
  public static Map<TypeVariable<?>, Type> arguments(Type type) {
    Map<TypeVariable<?>, Type> known = new HashMap<>();
    if (type instanceof TypeNormalizer.Generic(Class<?> raw, List<Type> arguments)) {
      for (int i = 0; i < arguments.size(); i++) {
        known.put(raw.getTypeParameters()[i], arguments.get(i));
      }
    }
    return known;
  }
}
