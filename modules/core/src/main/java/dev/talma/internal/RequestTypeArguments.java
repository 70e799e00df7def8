package dev.talma.internal;

import dev.talma.Request;
import dev.talma.plumbing.RequestSupertypes;
import java.lang.reflect.Array;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.HashMap;
import java.util.Map;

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
          Map<Type, Type> known = Map.of();
          for (Type each : RequestSupertypes.of(type)) {
            known = argumentsOf(each, known);
          }
          Type[] variables = Request.class.getTypeParameters();
          return new RequestTypeArguments(
              type,
              rawClass(known.getOrDefault(variables[0], Object.class)),
              rawClass(known.getOrDefault(variables[1], Object.class)));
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

  /// {@return the type argument for each type variable of a supertype}
  ///
  /// @param known the same for the type that declares the supertype
  private static Map<Type, Type> argumentsOf(Type supertype, Map<Type, Type> known) {
    Map<Type, Type> result = new HashMap<>();
    if (supertype instanceof ParameterizedType parameterized) {
      Type[] variables = rawClass(supertype).getTypeParameters();
      Type[] arguments = parameterized.getActualTypeArguments();
      for (int i = 0; i < arguments.length; i++) {
        result.put(variables[i], known.getOrDefault(arguments[i], arguments[i]));
      }
    }
    return result;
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
