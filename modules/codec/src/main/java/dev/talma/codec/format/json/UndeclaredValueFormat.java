package dev.talma.codec.format.json;

import dev.talma.codec.format.json.JsonNode.Fields;
import dev.talma.codec.format.json.JsonNode.Text;
import dev.talma.codec.format.types.JavaType;
import dev.talma.codec.format.types.MalformedException;
import dev.talma.codec.format.types.TypeGraphWalker;
import dev.talma.codec.format.types.TypeNormalizer;
import dev.talma.plumbing.Values;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Converts a value whose class no actor type declares, such as the content of a timeout. So the value
/// has the name of its class: `{"class":"shop.Hold","value":{"cents":5}}`. [UndeclaredValues] stores
/// this form, and [MovedValues] sends it.
///
/// No schema knows these classes. So the read of a value rejects a possible rename of its fields.
///
/// *Threading*: any thread.
final class UndeclaredValueFormat {
  private static final String CLASS = "class";
  private static final String VALUE = "value";

  private final Function<Class<?>, ActorJsonCodec> newJson;
  private final Map<Class<?>, Codec> codecs = new ConcurrentHashMap<>();

  private record Codec(ActorJsonCodec.Kind values, SchemaHistory history) {}

  /// @param newJson makes a codec whose states are the values of a class
  UndeclaredValueFormat(Function<Class<?>, ActorJsonCodec> newJson) {
    this.newJson = newJson;
  }

  JsonNode write(Object value) {
    Class<?> type = Values.declaredClass(value);
    Map<String, JsonNode> fields = new LinkedHashMap<>();
    fields.put(CLASS, new Text(TypeNormalizer.name(type)));
    fields.put(VALUE, JsonText.parse(codec(type).values.write(value)));
    return new Fields(fields);
  }

  /// @param classes returns the class for a name, or throws a [MalformedException]
  Object read(JsonNode node, Function<String, Class<?>> classes) {
    Map<String, JsonNode> fields = SchemaCompatibility.fields(node);
    String name = SchemaCompatibility.get(fields, CLASS) instanceof Text(String it) ? it : "";
    Codec codec;
    try {
      codec = codec(classes.apply(name));
    } catch (IllegalArgumentException e) {
      throw new MalformedException(String.valueOf(e.getMessage()), e);
    }
    return codec.values.load(line(SchemaCompatibility.get(fields, VALUE)), codec.history).state();
  }

  /// A value of a class without a codec was neither written nor read, and so is a simple one.
  Object copy(Object value) {
    Codec codec = codecs.get(value.getClass());
    return codec == null ? value : codec.values.copy(value);
  }

  private Codec codec(Class<?> type) {
    return codecs.computeIfAbsent(type, this::newCodec);
  }

  /// The name of a class must not make Jackson call the setters of an arbitrary class.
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
    ActorJsonCodec json = newJson.apply(type);
    return new Codec(json.states().orElseThrow(), json.history(List.of()));
  }

  static String line(JsonNode node) {
    return JsonText.write(out -> JsonText.write(node, out));
  }
}
