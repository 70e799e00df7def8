package dev.talma.codec.format.types;

import dev.talma.plumbing.RequestSupertypes;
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
    List<Type> path = RequestSupertypes.of(TypeNormalizer.raw(type));
    if (path.isEmpty()) {
      return Optional.empty();
    }
    Type above = type;
    for (Type each : path) {
      above = TypeNormalizer.normal(each, arguments(above));
    }
    return Optional.of(
        above instanceof TypeNormalizer.Generic request
            ? request.arguments().get(1)
            : Object.class);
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
