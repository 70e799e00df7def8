package dev.talma.internal;

import dev.talma.Request;
import java.lang.reflect.Array;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The type arguments that a request class gives for `Request<M, R>`. The compiler does not check
/// that the class is also a message of the protocol M. So the runtime checks the class of each
/// request, with one look-up for each class.
///
/// @param type the class of the request
/// @param protocol the class for M, or Object if the request class leaves M open
/// @param answer the class for R, or Object if the request class leaves R open
public record RequestTypeArguments(Class<?> type, Class<?> protocol, Class<?> answer) {
  private static final ClassValue<RequestTypeArguments> BY_REQUEST_CLASS =
      new ClassValue<>() {
        @Override
        protected RequestTypeArguments computeValue(Class<?> type) {
          Type[] arguments = argumentsOfRequest(type, Map.of());
          return arguments == null
              ? new RequestTypeArguments(type, Object.class, Object.class)
              : new RequestTypeArguments(type, rawClass(arguments[0]), rawClass(arguments[1]));
        }
      };

  public static RequestTypeArguments of(Object request) {
    return BY_REQUEST_CLASS.get(request.getClass());
  }

  public void check(Object request) {
    if (!protocol.isInstance(request)) {
      throw new IllegalArgumentException(
          type.getName()
              + " implements Request<"
              + protocol.getSimpleName()
              + ", "
              + answer.getSimpleName()
              + "> and is not a "
              + protocol.getName()
              + "; let it implement that, too. The request was not sent");
    }
  }

  /// Whether each reply to the other request also fits this request.
  boolean canBeAnsweredAs(RequestTypeArguments other) {
    return answer.isAssignableFrom(other.answer);
  }

  private static Type @Nullable [] argumentsOfRequest(Class<?> type, Map<Type, Type> known) {
    for (Type each : type.getGenericInterfaces()) {
      Type[] found = search(each, known);
      if (found != null) {
        return found;
      }
    }
    Type above = type.getGenericSuperclass();
    return above == null ? null : search(above, known);
  }

  private static Type @Nullable [] search(Type type, Map<Type, Type> known) {
    if (type instanceof ParameterizedType parameterized
        && parameterized.getRawType() instanceof Class<?> raw) {
      Type[] arguments = parameterized.getActualTypeArguments().clone();
      Map<Type, Type> inner = new HashMap<>();
      for (int i = 0; i < arguments.length; i++) {
        arguments[i] = known.getOrDefault(arguments[i], arguments[i]);
        inner.put(raw.getTypeParameters()[i], arguments[i]);
      }
      return raw == Request.class ? arguments : argumentsOfRequest(raw, inner);
    }
    return type instanceof Class<?> plain && Request.class.isAssignableFrom(plain)
        ? argumentsOfRequest(plain, Map.of())
        : null;
  }

  private static Class<?> rawClass(Type type) {
    return switch (type) {
      case Class<?> plain -> plain;
      case ParameterizedType parameterized -> rawClass(parameterized.getRawType());
      case GenericArrayType array ->
          Array.newInstance(rawClass(array.getGenericComponentType()), 0).getClass();
      case TypeVariable<?> ignored -> Object.class;
      default -> Object.class;
    };
  }
}
