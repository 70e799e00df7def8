package dev.talma.codec.format.json;

import dev.talma.ActorType;
import dev.talma.codec.format.json.JsonNode.Fields;
import dev.talma.codec.format.types.MalformedException;
import dev.talma.codec.format.types.TypeNormalizer;
import dev.talma.durable.References;
import dev.talma.spi.PlainText;
import java.lang.reflect.Field;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Stores values whose classes no actor type declares, such as the content of a timeout, each in
/// [the form][UndeclaredValueFormat] that names its class: `{"content":{"class":"shop.Hold","value":…}}`.
/// A renamed class is found by its `@KnownAs`.
///
/// *Threading*: any thread.
public final class UndeclaredValues {
  private final ActorType<?> owner;
  private final ActorJsonCodec declared;
  private final UndeclaredValueFormat format;

  /// @param declared the codec for the state and the messages of the owner
  public UndeclaredValues(ActorType<?> owner, ActorJsonCodec declared, References references) {
    this.owner = owner;
    this.declared = declared;
    this.format = new UndeclaredValueFormat(type -> new ActorJsonCodec(owner, type, references));
  }

  /// See [dev.talma.durable.Translator#writeValues].
  public String write(Map<String, Object> values) {
    Map<String, JsonNode> all = new LinkedHashMap<>();
    values.forEach((role, value) -> all.put(role, format.write(value)));
    return UndeclaredValueFormat.line(new Fields(all));
  }

  /// See [dev.talma.durable.Translator#readValues].
  public Map<String, Object> read(String text) {
    Map<String, Object> values = new LinkedHashMap<>();
    SchemaCompatibility.fields(JsonText.parse(text))
        .forEach((role, value) -> values.put(role, format.read(value, this::require)));
    return values;
  }

  /// See [dev.talma.durable.Translator#copyValue].
  public Object copy(Object value) {
    return format.copy(value);
  }

  private Class<?> require(String name) {
    return find(name).orElseThrow(() -> missing(name));
  }

  private MalformedException missing(String name) {
    return new MalformedException(
        "A stored value of the type \"%s\" has the class %s, which the program lacks. If it was renamed, give it the annotation @KnownAs, and declare it within the same outer class, or use it in the state or a message"
            .formatted(owner.name(), PlainText.of(name)));
  }

  /// See [dev.talma.durable.Translator#renamedConstant].
  public Optional<Object> constant(String className, String name) {
    return find(className).filter(Class::isEnum).stream()
        .<Object>flatMap(type -> Stream.of(type.getEnumConstants()))
        .filter(it -> hasName((Enum<?>) it, name))
        .findFirst();
  }

  private static boolean hasName(Enum<?> constant, String name) {
    try {
      Field field = constant.getDeclaringClass().getField(constant.name());
      return constant.name().equals(name) || TypeNormalizer.name(field, "").equals(name);
    } catch (NoSuchFieldException e) {
      throw new AssertionError("each constant of an enum has a field", e);
    }
  }

  /// {@return the class that has a name, or is known as that name} The candidates are the classes of the
  /// owner, and those that share an outermost class with one of them, or with the former class.
  private Optional<Class<?>> find(String name) {
    return load(name)
        .or(() ->
            Stream.concat(declared.classes(), load(name.replaceFirst("\\$.*", "")).stream())
                .map(Class::getNestHost)
                .distinct()
                .<Class<?>>flatMap(host -> Stream.of(host.getNestMembers()))
                .filter(it -> TypeNormalizer.name(it).equals(name))
                .findFirst());
  }

  private Optional<Class<?>> load(String name) {
    return load(name, owner.protocol().getClassLoader())
        .or(() -> load(name, Thread.currentThread().getContextClassLoader()));
  }

  private static Optional<Class<?>> load(String name, @Nullable ClassLoader loader) {
    try {
      return Optional.of(Class.forName(name, false, loader));
    } catch (ClassNotFoundException _) {
      return Optional.empty();
    }
  }
}
