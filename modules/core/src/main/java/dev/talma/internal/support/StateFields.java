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

  private record OfClass(List<Field> all, List<Field> properties, List<Field> readable) {}

  private static final ClassValue<OfClass> BY_CLASS =
      new ClassValue<>() {
        @Override
        protected OfClass computeValue(Class<?> type) {
          List<Field> all = List.of();
          try {
            all = fieldsOf(type);
            return all.isEmpty()
                ? new OfClass(all, all, all)
                : new OfClass(all, propertiesOf(type, all, false), propertiesOf(type, all, true));
          } catch (LinkageError _) { // a field or a method has the class of a missing library
            return new OfClass(all, List.of(), List.of());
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

  /// {@return the [#properties], and the fields with only a getter} Such a getter may set its field at the
  /// first call. So another object in that field is no change, but a change within that object is one.
  static List<Field> readable(Class<?> type) {
    return BY_CLASS.get(type).readable;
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

  private static List<Field> propertiesOf(
      Class<?> type, List<Field> fields, boolean isGetterEnough) {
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
                || methods.stream().anyMatch(it -> exposes(it, field, isGetterEnough)))
        .toList();
  }

  /// A field that is not final needs a setter, because a getter alone may compute its value at the first call.
  private static boolean exposes(Method method, Field field, boolean isGetterEnough) {
    boolean isFinal = Modifier.isFinal(field.getModifiers());
    return ((isFinal || isGetterEnough) && isAccessor(method, field, "get", 0))
        || (!isFinal && isAccessor(method, field, "set", 1));
  }

  private static boolean isAccessor(Method method, Field field, String prefix, int parameters) {
    return !Modifier.isPrivate(method.getModifiers())
        && method.getParameterCount() == parameters
        && (method.getName().equals(field.getName())
            || method.getName().equalsIgnoreCase(prefix + field.getName()));
  }
}
