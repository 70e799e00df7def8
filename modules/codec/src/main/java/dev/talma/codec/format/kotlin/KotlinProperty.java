package dev.talma.codec.format.kotlin;

import dev.talma.codec.format.types.KotlinClass;
import dev.talma.codec.format.types.ModuleAccess;
import dev.talma.codec.format.types.OptionalLibraryReflection;
import dev.talma.codec.format.types.TypeNormalizer;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A property of a Kotlin class that has a backing field. If its type is a value class, the field
/// often contains only the underlying value. The codec always gets the value class.
final class KotlinProperty {
  private static final Pattern VIEW =
      Pattern.compile("java\\.util\\.(Collections\\$Unmodifiable|\\w+Map\\$)");

  final Field field;
  final KotlinClass.Declared declared;
  private final @Nullable Boxing boxing;
  private final KotlinCollections collections;

  private record Boxing(Class<?> type, Method box, Method unbox) {}

  private KotlinProperty(Field field) {
    KotlinClass owner = KotlinClass.of(field.getDeclaringClass()).orElseThrow();
    this.field = field;
    this.declared =
        owner
            .property(field.getName())
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "The property %s of %s has a delegate, which can neither be sent nor stored. Make it a plain property, or write @delegate:Transient before it"
                        .formatted(field.getName().split("\\$")[0], owner.type.getName())));
    this.collections = new KotlinCollections(field.getGenericType(), declared.nullableElements());
    this.boxing =
        owner
            .load(declared.descriptor())
            .filter(it -> it != field.getType())
            .flatMap(KotlinClass::of)
            .filter(KotlinClass::isValue)
            .map(it ->
                new Boxing(
                    it.type,
                    OptionalLibraryReflection.method(it.type, "box-impl", field.getType()),
                    OptionalLibraryReflection.method(it.type, "unbox-impl")))
            .orElse(null);
  }

  /// {@return the stored properties of a class, those of the primary constructor first}
  static List<KotlinProperty> of(KotlinClass kotlin) {
    Map<String, KotlinProperty> others = new TreeMap<>(); // reflection has no fixed order
    for (Field each : OptionalLibraryReflection.fields(kotlin.type)) {
      if (!each.getName().endsWith("$delegate")
          || !each.getType().getName().equals("kotlin.Lazy")) {
        // An override comes first. A private property has no getter, and cannot be overridden.
        if (others.putIfAbsent(each.getName(), new KotlinProperty(each)) != null
            && !hasGetter(each)) {
          throw new IllegalArgumentException(
              "%s and its superclass both have a property %s. Rename one of them"
                  .formatted(kotlin.type.getName(), each.getName()));
        }
      }
    }
    List<KotlinProperty> all = new ArrayList<>();
    for (String name : kotlin.primary().orElseThrow().names()) {
      Optional.ofNullable(others.remove(name)).ifPresent(all::add);
    }
    all.addAll(others.values());
    for (Field each : kotlin.type.getDeclaredFields()) {
      if (each.getName().startsWith("$$delegate")
          && all.stream().noneMatch(it -> each.getType().isAssignableFrom(it.field.getType()))) {
        throw new IllegalArgumentException(
            kotlin.type.getName()
                + " has a delegate that is no property. Make it a property of the constructor");
      }
    }
    return all;
  }

  private static boolean hasGetter(Field field) {
    return Stream.of(field.getDeclaringClass().getDeclaredMethods())
        .anyMatch(it ->
            !Modifier.isFinal(it.getModifiers()) && OptionalLibraryReflection.isGetter(it, field));
  }

  String name() {
    return field.getName();
  }

  Type type(Map<TypeVariable<?>, Type> known) {
    return boxing == null
        ? collections.type(TypeNormalizer.normal(field.getGenericType(), known), 0)
        : boxing.type;
  }

  /// {@return a handle that returns the property of a given object}
  MethodHandle accessor() {
    Class<?> owner = field.getDeclaringClass();
    MethodHandles.Lookup lookup = ModuleAccess.to(owner);
    try {
      Optional<Method> getter =
          field.trySetAccessible() ? Optional.empty() : OptionalLibraryReflection.getter(field);
      MethodHandle plain =
          getter.isPresent() ? lookup.unreflect(getter.get()) : lookup.unreflectGetter(field);
      return boxing == null && !collections.hasNulls()
          ? plain
          : MethodHandles.filterReturnValue(
              plain.asType(MethodType.genericMethodType(1)),
              MethodHandles.lookup().bind(this, "value", MethodType.genericMethodType(1)));
    } catch (ReflectiveOperationException e) {
      throw OptionalLibraryReflection.unreachable(owner, e);
    }
  }

  /// {@return the value of the property for the content of its field}
  @Nullable Object value(@Nullable Object content) {
    if (boxing == null) {
      return collections.toCodec(content, 0);
    }
    return content == null && declared.takesNull()
        ? content
        : OptionalLibraryReflection.call(boxing.box, null, content);
  }

  /// {@return the content of the field for a value that the codec has read}
  @Nullable Object content(@Nullable Object value) {
    if (value == null) {
      return null;
    }
    return boxing == null
        ? collections.toKotlin(value, 0)
        : OptionalLibraryReflection.call(boxing.unbox, value);
  }

  /// {@return the mutable collection in a `val`; null for any other property}
  @Nullable Object fixedCollection(Object owner) {
    Object content = get(owner);
    // Of the JDK's collections, the usual mutable ones can be cloned, and no immutable one.
    boolean isMutable =
        (content instanceof Collection || content instanceof Map) && content instanceof Cloneable;
    return isMutable && Modifier.isFinal(field.getModifiers()) ? content : null;
  }

  void refuseView(Object owner) {
    Object content = get(owner);
    if (content != null && VIEW.matcher(content.getClass().getName()).lookingAt()) {
      throw new IllegalArgumentException(
          "The property %s of %s is a view of another collection, which its stored copy would not follow. Write get() before its ="
              .formatted(name(), owner.getClass().getName()));
    }
  }

  @Nullable Object get(Object owner) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw OptionalLibraryReflection.unreachable(field.getDeclaringClass(), e);
    }
  }

  void set(Object owner, @Nullable Object content) {
    try {
      field.set(owner, content);
    } catch (IllegalAccessException e) {
      throw OptionalLibraryReflection.unreachable(field.getDeclaringClass(), e);
    }
  }
}
