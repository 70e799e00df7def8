package dev.talma.codec.format.types;

import dev.talma.codec.KnownAs;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Converts each [Type] to a *normal form*: two types with the same meaning become equal objects.
/// Type variables are replaced by their type arguments.
public final class TypeNormalizer {
  private TypeNormalizer() {}

  /// A generic class with its type arguments, such as `List<String>`.
  ///
  /// @param raw the class
  /// @param arguments the type arguments, in normal form
  public record Generic(Class<?> raw, List<Type> arguments) implements Type {}

  /// An array whose elements have a generic type, such as `List<String>[]`.
  ///
  /// @param component the type of the elements, in normal form
  record ArrayOf(Type component) implements Type {}

  /// A wildcard `? super X`.
  ///
  /// @param bound the type `X`, in normal form
  record AtLeast(Type bound) implements Type {}

  /// {@return the normal form of a type: a Class, one of the records above, or a type variable
  /// without a known type argument}
  public static Type normal(Type type, Map<TypeVariable<?>, Type> known) {
    return switch (type) {
      case ParameterizedType it ->
          new Generic(
              (Class<?>) it.getRawType(),
              Arrays.stream(it.getActualTypeArguments())
                  .map(argument -> normal(argument, known))
                  .toList());
      case GenericArrayType it -> {
        Type component = normal(it.getGenericComponentType(), known);
        yield component instanceof Class<?> plain ? plain.arrayType() : new ArrayOf(component);
      }
      case WildcardType it ->
          it.getLowerBounds().length > 0
              ? new AtLeast(normal(it.getLowerBounds()[0], known))
              : normal(it.getUpperBounds()[0], known);
      case TypeVariable<?> it -> known.getOrDefault(it, it);
      default -> type;
    };
  }

  public static Class<?> raw(Type type) {
    return switch (type) {
      case Class<?> it -> it;
      case Generic(Class<?> raw, _) -> raw;
      case ArrayOf(Type component) -> raw(component).arrayType();
      default -> Object.class;
    };
  }

  /// {@return how deep the type arguments are nested}
  static int depth(Type type) {
    return switch (type) {
      case Generic(_, List<Type> arguments) ->
          1 + arguments.stream().mapToInt(TypeNormalizer::depth).max().orElse(0);
      case ArrayOf(Type component) -> 1 + depth(component);
      case AtLeast(Type bound) -> depth(bound);
      case Class<?> it when it.isArray() -> 1 + depth(it.componentType());
      default -> 1;
    };
  }

  /// {@return the name of a type on the wire and in stored schemas}
  public static String name(Type type) {
    return switch (type) {
      case Class<?> it -> nameOf(it);
      case Generic(Class<?> raw, List<Type> arguments) ->
          nameOf(raw)
              + arguments.stream()
                  .map(TypeNormalizer::name)
                  .collect(Collectors.joining(",", "<", ">"));
      case ArrayOf(Type component) -> name(component) + "[]";
      case AtLeast(Type bound) -> "? super " + name(bound);
      default -> type.getTypeName();
    };
  }

  private static String nameOf(Class<?> type) {
    Class<?> outer = type.getDeclaringClass();
    String name =
        outer == null
            ? type.getName()
            : nameOf(outer) + type.getName().substring(outer.getName().length());
    KnownAs known = type.getAnnotation(KnownAs.class);
    if (known == null) {
      return name;
    }
    boolean isWhole = known.value().indexOf('.') >= 0;
    return isWhole ? known.value() : name.substring(0, lastPart(name)) + known.value();
  }

  /// {@return a class name without its package, its outer classes and its type arguments}
  public static String simple(String name) {
    int arguments = name.indexOf('<');
    String raw = arguments < 0 ? name : name.substring(0, arguments);
    return raw.substring(lastPart(raw));
  }

  private static int lastPart(String name) {
    return Math.max(name.lastIndexOf('.'), name.lastIndexOf('$')) + 1;
  }

  /// {@return the name of a component or a constant on the wire: the old name if it has the
  /// annotation [dev.talma.codec.KnownAs]}
  public static String name(AnnotatedElement element, String name) {
    KnownAs known = element.getAnnotation(KnownAs.class);
    return known == null ? name : known.value();
  }
}
