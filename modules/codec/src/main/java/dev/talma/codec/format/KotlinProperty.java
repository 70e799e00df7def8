package dev.talma.codec.format;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// A property of a Kotlin class that has a backing field. If its type is a value class, the field
/// often contains only the underlying value. The codec always gets the value class.
final class KotlinProperty {
  final Field field;
  final KotlinClass.Declared declared;
  private final @Nullable Boxing boxing;

  private record Boxing(Class<?> type, Method box, Method unbox) {}

  private KotlinProperty(Field field) {
    KotlinClass owner = KotlinClass.of(field.getDeclaringClass()).orElseThrow();
    this.field = field;
    this.declared =
        owner
            .property(field.getName())
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "The property %s of %s has a delegate, which can neither be sent nor stored. Make it a plain property, or write @delegate:Transient before it"
                            .formatted(field.getName().split("\\$")[0], owner.type.getName())));
    this.boxing =
        owner
            .load(declared.descriptor())
            .filter(it -> it != field.getType())
            .flatMap(KotlinClass::of)
            .filter(KotlinClass::isValue)
            .map(
                it ->
                    new Boxing(
                        it.type,
                        Reflection.method(it.type, "box-impl", field.getType()),
                        Reflection.method(it.type, "unbox-impl")))
            .orElse(null);
  }

  /// {@return the stored properties of a class, those of the primary constructor first}
  static List<KotlinProperty> of(KotlinClass kotlin) {
    Map<String, KotlinProperty> others = new TreeMap<>(); // reflection has no fixed order
    for (Field each : Reflection.fields(kotlin.type)) {
      if (!each.getName().endsWith("$delegate")
          || !each.getType().getName().equals("kotlin.Lazy")) {
        others.putIfAbsent(each.getName(), new KotlinProperty(each)); // an override comes first
      }
    }
    List<KotlinProperty> all = new ArrayList<>();
    for (String name : kotlin.primary().orElseThrow().names()) {
      Optional.ofNullable(others.remove(name)).ifPresent(all::add);
    }
    all.addAll(others.values());
    return all;
  }

  String name() {
    return field.getName();
  }

  Type type() {
    return boxing == null ? field.getGenericType() : boxing.type;
  }

  /// {@return a handle that returns the property of a given object}
  MethodHandle accessor() {
    Class<?> owner = field.getDeclaringClass();
    MethodHandles.Lookup lookup = Access.to(owner);
    try {
      Optional<Method> getter =
          field.trySetAccessible() ? Optional.empty() : Reflection.getter(field);
      MethodHandle plain =
          getter.isPresent() ? lookup.unreflect(getter.get()) : lookup.unreflectGetter(field);
      return boxing == null
          ? plain
          : MethodHandles.filterReturnValue(
              plain.asType(MethodType.genericMethodType(1)),
              MethodHandles.lookup().bind(this, "boxed", MethodType.genericMethodType(1)));
    } catch (ReflectiveOperationException e) {
      throw Reflection.unreachable(owner, e);
    }
  }

  /// {@return the value of the property for the content of its field}
  @Nullable Object boxed(@Nullable Object content) {
    return boxing == null || (content == null && declared.takesNull())
        ? content
        : Reflection.call(boxing.box, null, content);
  }

  /// {@return the content of the field for a value that the codec has read}
  @Nullable Object content(@Nullable Object value) {
    if (value == null) {
      return null;
    }
    return boxing == null ? changeable(value) : Reflection.call(boxing.unbox, value);
  }

  /// The codec reads unmodifiable collections, and a `List` of the JVM may be a `MutableList`.
  private static Object changeable(Object value) {
    if (!value.getClass().getName().startsWith("java.util.Collections$Unmodifiable")) {
      return value;
    }
    if (value instanceof Map<?, ?> map) {
      Map<Object, Object> copy = map instanceof SortedMap ? new TreeMap<>() : new LinkedHashMap<>();
      map.forEach((key, each) -> copy.put(key, changeable(each)));
      return copy;
    }
    Collection<Object> copy =
        switch (value) {
          case SortedSet<?> _ -> new TreeSet<>();
          case Set<?> _ -> new LinkedHashSet<>();
          default -> new ArrayList<>();
        };
    ((Collection<?>) value).forEach(each -> copy.add(changeable(each)));
    return copy;
  }

  void set(Object owner, @Nullable Object value) {
    try {
      field.set(owner, content(value));
    } catch (IllegalAccessException e) {
      throw Reflection.unreachable(field.getDeclaringClass(), e);
    }
  }
}
