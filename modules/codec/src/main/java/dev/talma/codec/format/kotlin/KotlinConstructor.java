package dev.talma.codec.format.kotlin;

import dev.talma.codec.format.types.KotlinClass;
import dev.talma.codec.format.types.LocalRecord;
import dev.talma.codec.format.types.OptionalLibraryReflection;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Creates objects of a Kotlin class: calls a constructor, and then sets the properties of the
/// body. A value that is [LocalRecord#ABSENT] is left to the class.
///
/// For default values, the compiler adds a constructor with more parameters: an `int` for each 32
/// parameters, with a bit for each absent argument, and a marker that is always null.
final class KotlinConstructor {
  private static final String MARKER = "Lkotlin/jvm/internal/DefaultConstructorMarker;";

  private final KotlinClass.Signature signature;
  private final List<KotlinProperty> properties;
  private final Executable plain;
  private final Executable withDefaults;
  private final @Nullable Method box;

  /// For each parameter the index of its property; -1 if the property is transient.
  private final int[] sources;

  /// The indexes of the properties that are set after the call.
  private final int[] later;

  /// @param names for each parameter the name of its property
  /// @param properties the properties whose values [#create] gets
  KotlinConstructor(
      KotlinClass kotlin,
      KotlinClass.Signature signature,
      List<String> names,
      List<KotlinProperty> properties) {
    List<String> given = properties.stream().map(KotlinProperty::name).toList();
    this.signature = signature;
    this.properties = properties;
    this.plain = find(kotlin, signature.descriptor());
    this.withDefaults =
        signature.defaults().isEmpty() ? plain : findWithDefaults(kotlin, plain, names.size());
    this.box =
        plain instanceof Method it
            ? OptionalLibraryReflection.method(kotlin.type, "box-impl", it.getReturnType())
            : null;
    this.sources = names.stream().mapToInt(given::indexOf).toArray();
    // In a plain class, a property may differ from the parameter with its name.
    boolean isPlain = signature.isPrimary() && !kotlin.isData() && !kotlin.isValue();
    this.later =
        IntStream.range(0, given.size())
            .filter(i -> isPlain || !names.contains(given.get(i)))
            .toArray();
    for (int i : later) {
      if (!properties.get(i).field.trySetAccessible()) {
        throw OptionalLibraryReflection.unreachable(
            kotlin.type, new IllegalAccessException(given.get(i)));
      }
    }
    for (int i = 0; i < sources.length; i++) {
      if (sources[i] < 0 && !hasDefault(i)) {
        throw new IllegalArgumentException(
            "The property %s of %s is transient, so it needs a default value"
                .formatted(names.get(i), kotlin.type.getName()));
      }
    }
  }

  /// {@return the constructor with a descriptor; for a value class the method that stands for it}
  static Executable find(KotlinClass kotlin, String descriptor) {
    return candidates(kotlin)
        .filter(it -> descriptor.startsWith("(" + descriptor(it) + ")"))
        .findFirst()
        .orElseThrow(() ->
            OptionalLibraryReflection.unreachable(
                kotlin.type, new NoSuchMethodException(descriptor)));
  }

  private static Executable findWithDefaults(KotlinClass kotlin, Executable plain, int count) {
    String masks = "I".repeat(Math.ceilDiv(count, Integer.SIZE));
    Class<?>[] types = plain.getParameterTypes();
    return candidates(kotlin)
        .filter(it -> it.getParameterCount() == count + masks.length() + 1)
        .filter(it -> descriptor(it).endsWith(masks + MARKER))
        .filter(it ->
            IntStream.range(0, count)
                .allMatch(i ->
                    it.getParameterTypes()[i] == types[i] || isValue(it.getParameterTypes()[i])))
        .findFirst()
        .orElseThrow(() ->
            OptionalLibraryReflection.unreachable(
                kotlin.type, new NoSuchMethodException("default values")));
  }

  private static boolean isValue(Class<?> type) {
    return KotlinClass.of(type).filter(KotlinClass::isValue).isPresent();
  }

  private static Stream<? extends Executable> candidates(KotlinClass kotlin) {
    Executable[] all =
        kotlin.isValue() ? kotlin.type.getDeclaredMethods() : kotlin.type.getDeclaredConstructors();
    return Stream.of(all)
        .filter(it -> !kotlin.isValue() || it.getName().startsWith("constructor-impl"))
        .filter(Executable::trySetAccessible);
  }

  private static String descriptor(Executable code) {
    return Stream.of(code.getParameterTypes())
        .map(Class::descriptorString)
        .collect(Collectors.joining());
  }

  /// Whether each parameter has the class of its property, and the constructor needs nothing else.
  boolean fits() {
    Class<?>[] types = plain.getParameterTypes();
    return types.length == sources.length + (descriptor(plain).endsWith(MARKER) ? 1 : 0)
        && IntStream.range(0, sources.length)
            .allMatch(
                i -> sources[i] < 0 || types[i] == properties.get(sources[i]).field.getType());
  }

  private boolean hasDefault(int parameter) {
    return signature.defaults().contains(signature.names().get(parameter));
  }

  /// {@return a handle for [#create] with one parameter for each property}
  MethodHandle handle() {
    try {
      return MethodHandles.lookup()
          .bind(this, "create", MethodType.genericMethodType(0, true))
          .asCollector(Object[].class, properties.size());
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("create", e);
    }
  }

  Object create(@Nullable Object[] values) {
    @Nullable Object[] arguments = new @Nullable Object[withDefaults.getParameterCount()];
    int[] masks = new int[Math.ceilDiv(sources.length, Integer.SIZE)];
    boolean needsDefaults = false;
    for (int i = 0; i < sources.length; i++) {
      needsDefaults |=
          (sources[i] < 0 || values[sources[i]] == LocalRecord.ABSENT) && hasDefault(i);
    }
    Executable chosen = needsDefaults ? withDefaults : plain;
    Class<?>[] types = chosen.getParameterTypes();
    for (int i = 0; i < sources.length; i++) {
      if (sources[i] >= 0 && values[sources[i]] != LocalRecord.ABSENT) {
        KotlinProperty property = properties.get(sources[i]);
        // With defaults, a value class that can contain null stays in its box.
        arguments[i] =
            types[i] == property.field.getType()
                ? property.content(values[sources[i]])
                : values[sources[i]];
      } else if (hasDefault(i)) {
        arguments[i] = Array.get(Array.newInstance(types[i], 1), 0); // a zero
        masks[i / Integer.SIZE] |= 1 << (i % Integer.SIZE);
      }
    }
    for (int i = 0; needsDefaults && i < masks.length; i++) {
      arguments[sources.length + i] = masks[i];
    }
    Object result =
        OptionalLibraryReflection.call(
            chosen, null, Arrays.copyOf(arguments, chosen.getParameterCount()));
    if (later.length > 0) {
      setBody(result, values);
    }
    return box == null ? result : OptionalLibraryReflection.call(box, null, result);
  }

  /// Two `val`s to which the class gives one mutable collection go on sharing it.
  private void setBody(Object result, @Nullable Object[] values) {
    IdentityHashMap<Object, KotlinProperty> holders = new IdentityHashMap<>();
    for (int i = 0; i < values.length; i++) {
      KotlinProperty property = properties.get(i);
      Object collection = property.fixedCollection(result);
      KotlinProperty first = collection == null ? null : holders.putIfAbsent(collection, property);
      if (Arrays.binarySearch(later, i) < 0) {
        continue;
      }
      if (first != null) {
        property.set(result, first.get(result));
      } else if (values[i] != LocalRecord.ABSENT) {
        property.refuseView(result);
        property.set(result, property.content(values[i]));
      }
    }
  }
}
