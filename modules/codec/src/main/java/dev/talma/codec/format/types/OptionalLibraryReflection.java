package dev.talma.codec.format.types;

import java.lang.annotation.Annotation;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Calls Kotlin and Jackson, which only some programs have, and in different versions.
public final class OptionalLibraryReflection {
  private OptionalLibraryReflection() {}

  static Optional<Annotation> annotation(AnnotatedElement element, String name) {
    return Stream.of(element.getDeclaredAnnotations())
        .filter(it -> it.annotationType().getName().equals(name))
        .findFirst();
  }

  static Object element(Annotation annotation, String name) {
    return call(method(annotation.annotationType(), name), annotation);
  }

  public static Method method(Class<?> type, String name, Class<?>... parameters) {
    try {
      Method method = type.getMethod(name, parameters);
      boolean _ = method.trySetAccessible(); // the class may not be public
      return method;
    } catch (NoSuchMethodException e) {
      throw unreachable(type, e);
    }
  }

  public static Object constant(Class<?> type, String name) {
    try {
      Field field = type.getDeclaredField(name);
      boolean _ = field.trySetAccessible();
      return field.get(null);
    } catch (ReflectiveOperationException e) {
      throw unreachable(type, e);
    }
  }

  /// Calls a method or a constructor. A checked exception becomes the cause of an
  /// `IllegalArgumentException`.
  public static Object call(
      Executable code, @Nullable Object receiver, @Nullable Object... arguments) {
    try {
      return code instanceof Method method
          ? method.invoke(receiver, arguments)
          : ((Constructor<?>) code).newInstance(arguments);
    } catch (InvocationTargetException e) {
      switch (e.getTargetException()) {
        case RuntimeException unchecked -> throw unchecked;
        case Error error -> throw error;
        case Throwable checked -> throw new IllegalArgumentException(checked.getMessage(), checked);
      }
    } catch (ReflectiveOperationException e) {
      throw unreachable(code.getDeclaringClass(), e);
    }
  }

  /// {@return the fields with the data of an object, those of the superclasses last}
  public static List<Field> fields(Class<?> type) {
    return instanceFields(type).filter(it -> !Modifier.isTransient(it.getModifiers())).toList();
  }

  /// As [#fields], with the `transient` fields.
  static Stream<Field> instanceFields(Class<?> type) {
    return lineage(type)
        .flatMap(it -> Stream.of(it.getDeclaredFields()))
        .filter(it -> !Modifier.isStatic(it.getModifiers()))
        .filter(it -> !it.isSynthetic() || !it.getName().contains("$"));
  }

  /// {@return a class and its superclasses, without `Object` and `Record`}
  public static Stream<Class<?>> lineage(Class<?> type) {
    return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
        .filter(it -> it != Object.class && it != Record.class);
  }

  /// {@return the public method that returns a field, by the conventions of beans and of Kotlin}
  public static Optional<Method> getter(Field field) {
    return Stream.of(field.getDeclaringClass().getMethods())
        .filter(it -> isGetter(it, field))
        .findFirst();
  }

  public static boolean isGetter(Method method, Field field) {
    String name = field.getName();
    return method.getParameterCount() == 0
        && Stream.of("get" + name, "is" + name, name.startsWith("is") ? name : "get" + name)
            .anyMatch(
                method.getName().split("[-$]", 2)[0]::equalsIgnoreCase); // Kotlin adds suffixes
  }

  public static IllegalArgumentException unreachable(
      Class<?> type, ReflectiveOperationException cause) {
    return new IllegalArgumentException(
        "The parts of %s cannot be reached: %s. If it is in a module, open its package to dev.talma.codec"
            .formatted(type.getName(), cause.getMessage()),
        cause);
  }

  /// Calls a handle that takes and returns an `Object`.
  public static @Nullable Object get(MethodHandle accessor, Object value) {
    try {
      return accessor.invokeExact(value);
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }
}
