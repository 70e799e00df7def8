package dev.talma.codec.format.types;

import java.lang.annotation.Annotation;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The facts about a Kotlin class that Java's reflection lacks. The compiler writes them into the
/// annotation `kotlin.Metadata`. The numbers here are those of Kotlin's `metadata.proto`.
public final class KotlinClass {
  private static final int FLAGS = 1;
  private static final int NAME = 2;
  private static final int TYPE = 3;
  private static final int CLASS_CONSTRUCTORS = 8;
  private static final int CLASS_PROPERTIES = 10;
  private static final int CLASS_SUBCLASSES = 16;
  private static final int CONSTRUCTOR_PARAMETERS = 2;
  private static final int CONSTRUCTOR_SIGNATURE = 100;
  private static final int SIGNATURE_DESCRIPTOR = 2;
  private static final int PROPERTY_RECEIVER = 5;
  private static final int PROPERTY_FLAGS = 11;
  private static final int ARGUMENT_TYPE = 2;
  private static final int TYPE_ARGUMENTS = 2;
  private static final int TYPE_NULLABLE = 3;
  private static final int TYPE_UPPER_BOUND = 5;
  private static final int TYPE_CLASS = 6;

  private static final int SEALED = 3 << 4;
  private static final int KIND = 7 << 6;
  private static final int OBJECT = 5 << 6;
  private static final int COMPANION = 6 << 6;
  private static final int DATA = 1 << 10;
  private static final int VALUE = 1 << 13;
  private static final int SECONDARY = 1 << 4;
  private static final int HAS_DEFAULT = 1 << 1;
  private static final int LATEINIT = 1 << 12;

  private static final ClassValue<Optional<KotlinClass>> KNOWN =
      new ClassValue<>() {
        @Override
        protected Optional<KotlinClass> computeValue(Class<?> type) {
          return OptionalLibraryReflection.annotation(type, "kotlin.Metadata")
              .filter(it ->
                  OptionalLibraryReflection.element(it, "k").equals(1)) // no lambda, and no file
              .map(it -> new KotlinClass(type, it));
        }
      };

  /// The declared type of a property.
  ///
  /// @param isNullable whether the type has a question mark
  /// @param takesNull also true for a type variable, and for `lateinit`
  /// @param descriptor names the class; empty for Kotlin's basic types
  /// @param nullableElements for each level of nested generic types, whether the last type argument
  ///   has a question mark
  public record Declared(
      boolean isNullable, boolean takesNull, String descriptor, List<Boolean> nullableElements) {}

  /// A constructor.
  ///
  /// @param names the names of the parameters
  /// @param defaults the names of the parameters with a default value
  /// @param descriptor the types of the parameters in the JVM
  public record Signature(
      boolean isPrimary, List<String> names, Set<String> defaults, String descriptor) {}

  public final Class<?> type;
  public final List<Signature> constructors;
  private final int flags;
  private final String[] texts;
  private final List<Integer> subclasses;
  private final Map<String, Declared> properties = new HashMap<>();

  private KotlinClass(Class<?> type, Annotation metadata) {
    this.type = type;
    this.texts = (String[]) OptionalLibraryReflection.element(metadata, "d2");
    String data = String.join("", (String[]) OptionalLibraryReflection.element(metadata, "d1"));
    try {
      ByteInput in = ByteInput.of(data.getBytes(StandardCharsets.ISO_8859_1));
      if (in.u8() != 0) {
        throw new MalformedException("their encoding is not known");
      }
      byte[] _ = in.bytes(); // converts the texts to Kotlin's names, but the JVM's are needed
      KotlinMetadataProtobufReader root = new KotlinMetadataProtobufReader(in);
      this.flags = root.number(FLAGS, 0);
      this.subclasses = root.packedNumbers(CLASS_SUBCLASSES);
      this.constructors = root.messages(CLASS_CONSTRUCTORS).stream().map(this::signature).toList();
      for (KotlinMetadataProtobufReader each : root.messages(CLASS_PROPERTIES)) {
        if (each.messages(PROPERTY_RECEIVER).isEmpty()) {
          properties.put(text(each, NAME), declared(each));
        }
      }
    } catch (MalformedException | IndexOutOfBoundsException e) {
      throw new IllegalArgumentException(
          "The Kotlin metadata of %s cannot be read: %s. Call Converters.register for the class"
              .formatted(type.getName(), e.getMessage()),
          e);
    }
  }

  public static Optional<KotlinClass> of(Class<?> type) {
    return type.isEnum() ? Optional.empty() : KNOWN.get(type);
  }

  private String text(KotlinMetadataProtobufReader message, int field) {
    int index = message.number(field, -1);
    return index < 0 ? "" : texts[index];
  }

  private Signature signature(KotlinMetadataProtobufReader constructor) {
    List<KotlinMetadataProtobufReader> parameters = constructor.messages(CONSTRUCTOR_PARAMETERS);
    return new Signature(
        (constructor.number(FLAGS, 0) & SECONDARY) == 0,
        parameters.stream().map(it -> text(it, NAME)).toList(),
        parameters.stream()
            .filter(it -> (it.number(FLAGS, 0) & HAS_DEFAULT) != 0)
            .map(it -> text(it, NAME))
            .collect(Collectors.toSet()),
        constructor.messages(CONSTRUCTOR_SIGNATURE).stream()
            .map(it -> text(it, SIGNATURE_DESCRIPTOR))
            .collect(Collectors.joining()));
  }

  private Declared declared(KotlinMetadataProtobufReader property) {
    KotlinMetadataProtobufReader declared = property.message(TYPE);
    boolean isNullable = declared.number(TYPE_NULLABLE, 0) != 0;
    boolean isVariable = declared.number(TYPE_CLASS, -1) < 0;
    boolean isFromJava = !declared.messages(TYPE_UPPER_BOUND).isEmpty();
    boolean isLate = (property.number(PROPERTY_FLAGS, 0) & LATEINIT) != 0;
    return new Declared(
        isNullable,
        isNullable || isVariable || isFromJava || isLate,
        text(declared, TYPE_CLASS),
        nullableElements(declared));
  }

  private static List<Boolean> nullableElements(KotlinMetadataProtobufReader declared) {
    List<Boolean> levels = new ArrayList<>();
    List<KotlinMetadataProtobufReader> arguments = declared.messages(TYPE_ARGUMENTS);
    if (!arguments.isEmpty()) {
      for (KotlinMetadataProtobufReader element :
          arguments.getLast().messages(ARGUMENT_TYPE)) { // none for a star
        levels.add(element.number(TYPE_NULLABLE, 0) != 0);
        levels.addAll(nullableElements(element));
      }
    }
    return levels;
  }

  public Optional<Declared> property(String name) {
    return Optional.ofNullable(properties.get(name));
  }

  public Optional<Signature> primary() {
    return constructors.stream().filter(Signature::isPrimary).findFirst();
  }

  /// The JVM knows of this only if the class was compiled for Java 17 or newer.
  boolean isSealed() {
    return (flags & SEALED) == SEALED;
  }

  public boolean isObject() {
    return (flags & KIND) == OBJECT || (flags & KIND) == COMPANION;
  }

  public boolean isData() {
    return (flags & DATA) != 0;
  }

  public boolean isValue() {
    return (flags & VALUE) != 0;
  }

  /// Whether the codec treats the class as a record: its properties are all that it consists of.
  boolean isRecord() {
    if (Throwable.class.isAssignableFrom(type)
        || OptionalLibraryReflection.lineage(type)
            .anyMatch(it -> of(it).isEmpty() && !OptionalLibraryReflection.fields(it).isEmpty())) {
      return false;
    }
    if (isObject() || isData() || isValue()) {
      return true;
    }
    List<String> fields =
        OptionalLibraryReflection.fields(type).stream().map(Field::getName).toList();
    return Modifier.isFinal(type.getModifiers())
        && !type.getName().startsWith("kotlin") // the private fields of a library may change
        && primary().filter(it -> fields.containsAll(it.names)).isPresent();
  }

  /// {@return the only instance of an `object`}
  public Object instance() {
    return (flags & KIND) == COMPANION
        ? OptionalLibraryReflection.constant(
            Objects.requireNonNull(type.getDeclaringClass()), type.getSimpleName())
        : OptionalLibraryReflection.constant(type, "INSTANCE");
  }

  List<Class<?>> subclasses() {
    return subclasses.stream().<Class<?>>map(it -> load(texts[it]).orElseThrow()).toList();
  }

  /// {@return the class that a descriptor names; empty if only Kotlin's compiler knows it}
  public Optional<Class<?>> load(String descriptor) {
    try {
      return Optional.of(
          MethodType.fromMethodDescriptorString("()" + descriptor, type.getClassLoader())
              .returnType());
    } catch (IllegalArgumentException | TypeNotPresentException _) {
      return Optional.empty();
    }
  }
}
