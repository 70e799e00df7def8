package dev.talma.codec.format.json;

import dev.talma.codec.format.types.JavaType;
import dev.talma.codec.format.types.LocalRecord;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedArrayType;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.AnnotatedWildcardType;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds a null in a collection, an array or a map whose type does not allow one. For example,
/// `["a", null]` fits a `List<@Nullable String>`, but no `List<String>`.
final class NullElements {
  private NullElements() {}

  /// Whether the value of a component has such a null, at any depth. A record inside checks itself, and
  /// Kotlin declares its nulls without annotations.
  static boolean hasUndeclared(LocalRecord.Component component, @Nullable Object value) {
    Field field = component.field();
    return field != null
        && !has(field.getDeclaringClass().getAnnotations(), "Metadata")
        && hasUndeclared(component.type(), field.getAnnotatedType(), value);
  }

  private static boolean hasUndeclared(
      JavaType type, @Nullable AnnotatedType declared, @Nullable Object value) {
    return switch (type) {
      case JavaType.CollectionType it when value instanceof Collection<?> all ->
          isAmong(all, it.element(), declared);
      case JavaType.MapType it when value instanceof Map<?, ?> map ->
          isAmong(map.values(), it.value(), declared);
      case JavaType.ArrayType it when value instanceof Object[] all ->
          isAmong(Arrays.asList(all), it.element(), declared);
      case JavaType.OptionalType it when value instanceof Optional<?> optional ->
          isAmong(optional.stream().toList(), it.value(), declared);
      default -> false;
    };
  }

  private static boolean isAmong(
      Collection<?> elements, JavaType type, @Nullable AnnotatedType container) {
    AnnotatedType declared = elementOf(container);
    boolean isNullable = declared != null && has(declared.getAnnotations(), "Nullable");
    return elements.stream()
        .anyMatch(it -> it == null ? !isNullable : hasUndeclared(type, declared, it));
  }

  /// {@return null if the declaration does not show the elements, as with a type variable}
  private static @Nullable AnnotatedType elementOf(@Nullable AnnotatedType container) {
    AnnotatedType element =
        switch (container) {
          case AnnotatedArrayType array -> array.getAnnotatedGenericComponentType();
          case AnnotatedParameterizedType generic ->
              List.of(generic.getAnnotatedActualTypeArguments()).getLast();
          case null, default -> null;
        };
    return element instanceof AnnotatedWildcardType wildcard
        ? wildcard.getAnnotatedUpperBounds()[0]
        : element;
  }

  private static boolean has(Annotation[] annotations, String simpleName) {
    return Stream.of(annotations)
        .anyMatch(it -> it.annotationType().getSimpleName().equals(simpleName));
  }
}
