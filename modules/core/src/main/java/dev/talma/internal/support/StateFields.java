package dev.talma.internal.support;

import dev.talma.ActorRef;
import dev.talma.plumbing.Values;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// Chooses the fields of an object that hold an actor's data, for [MutablePart]. It calls no method of the
/// object.
///
/// *Threading*: any thread.
final class StateFields {
  private static final int IGNORED = Modifier.TRANSIENT | Modifier.VOLATILE;

  private record OfClass(List<Field> all, List<Field> properties) {}

  private static final ClassValue<OfClass> BY_CLASS =
      new ClassValue<>() {
        @Override
        protected OfClass computeValue(Class<?> type) {
          List<Field> all = List.of();
          try {
            all = fieldsOf(type);
            return new OfClass(all, all.isEmpty() ? all : propertiesOf(type, all));
          } catch (LinkageError _) { // a field or a method has the class of a missing library
            return new OfClass(all, List.of());
          }
        }
      };

  private StateFields() {}

  /// {@return the fields of a record, or of the state itself}
  static List<Field> all(Class<?> type) {
    return BY_CLASS.get(type).all;
  }

  /// {@return the fields of a bean within a state} A cart shows its data through public fields, setters or
  /// getters. A shared service hides its cache, or is made for several threads.
  static List<Field> properties(Class<?> type) {
    return BY_CLASS.get(type).properties;
  }

  private static List<Field> fieldsOf(Class<?> type) {
    if (Enum.class.isAssignableFrom(type)
        || ActorRef.class.isAssignableFrom(type)
        || type.isHidden()) {
      return List.of();
    }
    return Values.fields(type).stream()
        .filter(it -> it.getDeclaringClass().getModule() != Object.class.getModule())
        .filter(it -> (it.getModifiers() & IGNORED) == 0 && !it.isSynthetic())
        .filter(Field::trySetAccessible)
        .toList();
  }

  private static List<Field> propertiesOf(Class<?> type, List<Field> fields) {
    List<Method> methods =
        Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
            .flatMap(it -> Stream.of(it.getDeclaredMethods()))
            .filter(it -> !Modifier.isStatic(it.getModifiers()))
            .toList();
    if (methods.stream().anyMatch(it -> Modifier.isSynchronized(it.getModifiers()))
        || Values.fields(type).stream().anyMatch(Values::isConcurrent)) {
      return List.of();
    }
    return fields.stream()
        .filter(field ->
            Modifier.isPublic(field.getModifiers())
                || methods.stream().anyMatch(it -> exposes(it, field)))
        .toList();
  }

  /// A field that is not final needs a setter, because a getter alone may compute its value at the first call.
  private static boolean exposes(Method method, Field field) {
    boolean isFinal = Modifier.isFinal(field.getModifiers());
    return !Modifier.isPrivate(method.getModifiers())
        && method.getParameterCount() == (isFinal ? 0 : 1)
        && (method.getName().equals(field.getName())
            || method.getName().equalsIgnoreCase((isFinal ? "get" : "set") + field.getName()));
  }
}
