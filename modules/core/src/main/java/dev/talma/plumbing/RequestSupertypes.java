package dev.talma.plumbing;

import dev.talma.Request;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;

/// Finds the declarations through which a class implements [Request].
public final class RequestSupertypes {
  private RequestSupertypes() {}

  /// {@return the generic supertypes from a class up to `Request`; empty if the class is no request}
  /// For `record Count() implements Query<Long>`, these are `Query<Long>` and `Request<Shop, R>`.
  public static List<Type> of(Class<?> type) {
    List<Type> direct = new ArrayList<>(List.of(type.getGenericInterfaces()));
    if (type.getGenericSuperclass() != null) {
      direct.add(type.getGenericSuperclass());
    }
    for (Type each : direct) {
      var raw = (Class<?>) (each instanceof ParameterizedType it ? it.getRawType() : each);
      if (Request.class.isAssignableFrom(raw)) {
        List<Type> path = new ArrayList<>(of(raw));
        path.addFirst(each);
        return path;
      }
    }
    return List.of();
  }
}
