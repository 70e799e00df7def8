package dev.talma.codec.format.json;

import dev.talma.ActorType;
import dev.talma.codec.format.json.JsonNode.Fields;
import dev.talma.codec.format.json.JsonNode.Text;
import dev.talma.codec.format.types.JavaType;
import dev.talma.codec.format.types.MalformedException;
import dev.talma.codec.format.types.TypeGraphWalker;
import dev.talma.codec.format.types.TypeNormalizer;
import dev.talma.durable.References;
import dev.talma.spi.PlainText;
import java.lang.reflect.Field;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Converts values whose classes no actor type declares, such as the content of a timeout. So each value
/// has the name of its class: `{"content":{"class":"shop.Hold","value":{"cents":5}}}`.
///
/// No schema knows these classes. So the read of a value rejects a possible rename of its fields, and a
/// renamed class is found by its `@KnownAs`.
///
/// *Threading*: any thread.
public final class UndeclaredValues {
  private static final String CLASS = "class";
  private static final String VALUE = "value";

  private final ActorType<?> owner;
  private final ActorJsonCodec declared;
  private final References references;
  private final Map<Class<?>, Codec> codecs = new ConcurrentHashMap<>();

  private record Codec(ActorJsonCodec.Kind values, SchemaHistory history) {}

  /// @param declared the codec for the state and the messages of the owner
  public UndeclaredValues(ActorType<?> owner, ActorJsonCodec declared, References references) {
    this.owner = owner;
    this.declared = declared;
    this.references = references;
  }

  /// See [dev.talma.durable.Translator#writeValues].
  public String write(Map<String, Object> values) {
    Map<String, JsonNode> all = new LinkedHashMap<>();
    values.forEach((role, value) -> {
      Class<?> type = value instanceof Enum<?> it ? it.getDeclaringClass() : value.getClass();
      Map<String, JsonNode> fields = new LinkedHashMap<>();
      fields.put(CLASS, new Text(TypeNormalizer.name(type)));
      fields.put(VALUE, JsonText.parse(codec(type).values.write(value)));
      all.put(role, new Fields(fields));
    });
    return line(new Fields(all));
  }

  /// See [dev.talma.durable.Translator#readValues].
  public Map<String, Object> read(String text) {
    Map<String, Object> values = new LinkedHashMap<>();
    SchemaCompatibility.fields(JsonText.parse(text))
        .forEach((role, value) -> values.put(role, read(SchemaCompatibility.fields(value))));
    return values;
  }

  private Object read(Map<String, JsonNode> fields) {
    String name = SchemaCompatibility.get(fields, CLASS) instanceof Text(String it) ? it : "";
    Codec codec;
    try {
      codec = codec(find(name).orElseThrow(() -> missing(name)));
    } catch (IllegalArgumentException e) {
      throw new MalformedException(String.valueOf(e.getMessage()), e);
    }
    return codec.values.load(line(SchemaCompatibility.get(fields, VALUE)), codec.history).state();
  }

  /// See [dev.talma.durable.Translator#copyValue]. A value of a class without a codec was neither written
  /// nor read, and so is a simple one.
  public Object copy(Object value) {
    Codec codec = codecs.get(value.getClass());
    return codec == null ? value : codec.values.copy(value);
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

  private Codec codec(Class<?> type) {
    return codecs.computeIfAbsent(type, this::newCodec);
  }

  /// A name in the store must not make Jackson call the setters of an arbitrary class.
  private Codec newCodec(Class<?> type) {
    if (type.isArray()
        || (new TypeGraphWalker(UnaryOperator.identity(), false).type(type, "the value")
                instanceof JavaType.ConvertedType converted
            && converted.conversion().isJson)) {
      throw new IllegalArgumentException(type.getName() + " is no record. Put it into a record");
    }
    List<String> unclear = new CodecCheck().check(type, "the value", true);
    if (!unclear.isEmpty()) {
      throw new IllegalArgumentException(unclear.getFirst());
    }
    var json = new ActorJsonCodec(owner, type, references);
    return new Codec(json.states().orElseThrow(), json.history(List.of()));
  }

  private static String line(JsonNode node) {
    return JsonText.write(out -> JsonText.write(node, out));
  }
}
