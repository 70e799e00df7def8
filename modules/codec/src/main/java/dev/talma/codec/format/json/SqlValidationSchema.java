package dev.talma.codec.format.json;

import dev.talma.codec.format.json.JsonNode.Digits;
import dev.talma.codec.format.json.JsonNode.Fields;
import dev.talma.codec.format.json.JsonNode.Items;
import dev.talma.codec.format.json.JsonNode.Text;
import dev.talma.codec.format.types.JavaType;
import dev.talma.codec.format.types.JavaType.ArrayType;
import dev.talma.codec.format.types.JavaType.CollectionType;
import dev.talma.codec.format.types.JavaType.ConvertedType;
import dev.talma.codec.format.types.JavaType.MapType;
import dev.talma.codec.format.types.JavaType.NamedType;
import dev.talma.codec.format.types.JavaType.OptionalType;
import dev.talma.codec.format.types.JavaType.PlainType;
import dev.talma.codec.format.types.JavaType.RefType;
import dev.talma.codec.format.types.LocalEnum;
import dev.talma.codec.format.types.LocalRecord;
import dev.talma.codec.format.types.LocalTypeDescriptor;
import dev.talma.codec.format.types.LocalUnion;
import dev.talma.codec.format.types.LocalValueDescriptor;
import dev.talma.codec.format.types.Scalar;
import dev.talma.codec.format.types.SubstituteConversion;
import dev.talma.codec.format.types.TypeGraphWalker;
import dev.talma.codec.format.types.TypeNormalizer;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/// Describes the JSON of a value, so that a database can check it without the classes. The SQL
/// function `talma_read` reads this description, so the two change together:
///
/// ```json
/// {"root": {"is": "named", "of": "Deposit"},
///  "types": {"Deposit": {"is": "record", "name": "Deposit", "needs": ["cents"],
///    "fields": {"cents": {"is": "whole", "least": -128, "most": 127}}}}}
/// ```
///
/// The SQL functions call such a schema a *form*. It is stricter than [JsonRecordConverter], which
/// reads older data: it rejects an unknown field, and does not treat a missing number as 0. The
/// functions of the last release may read a schema, so a new fact gets a new field, and no new
/// value of `is`.
public final class SqlValidationSchema {
  private final Map<String, JsonNode> types = new LinkedHashMap<>();

  /// A value that a caller can write.
  ///
  /// @param name the simple name of its class
  /// @param isPart whether it is stored as a part of a sealed type, and so with the field `type`
  /// @param form its validation schema, as JSON
  /// @param example a value as JSON, on one line
  public record Message(String name, boolean isPart, String form, String example) {}

  private SqlValidationSchema() {}

  /// {@return the description of all values of a type}
  ///
  /// @param declared the type
  /// @throws IllegalArgumentException if the type cannot be stored
  public static Message whole(Type declared) {
    return whole(declared, walk(declared));
  }

  /// {@return a description for each accepted part of a sealed type, or else the [#whole]}
  ///
  /// @param declared the type
  /// @param accepted the parts that are subtypes of this class count
  /// @throws IllegalArgumentException if the type cannot be stored
  public static List<Message> parts(Type declared, Class<?> accepted) {
    JavaType type = walk(declared);
    if (!(type instanceof NamedType(LocalUnion union))) {
      return List.of(whole(declared, type));
    }
    return union.members().stream()
        .filter(each -> accepted.isAssignableFrom(TypeNormalizer.raw(each.type)))
        .map(each -> message(TypeNormalizer.simple(each.name), true, new NamedType(each)))
        .toList();
  }

  private static JavaType walk(Type declared) {
    return new TypeGraphWalker(UnaryOperator.identity(), false).type(declared, "a value from SQL");
  }

  private static Message whole(Type declared, JavaType type) {
    String name =
        type instanceof NamedType(LocalTypeDescriptor descriptor)
            ? TypeNormalizer.simple(descriptor.name)
            : TypeNormalizer.raw(declared).getSimpleName();
    return message(name, false, type);
  }

  private static Message message(String name, boolean isPart, JavaType type) {
    SqlValidationSchema form = new SqlValidationSchema();
    JsonNode root = form.of(type);
    JsonNode all = new Fields(Map.of("root", root, "types", new Fields(form.types)));
    return new Message(name, isPart, line(all), line(new JsonExample().of(type)));
  }

  private static String line(JsonNode node) {
    return JsonText.write(out -> JsonText.write(node, out));
  }

  private JsonNode of(JavaType type) {
    return switch (type) {
      case PlainType(Scalar kind, _) -> scalar(kind);
      case CollectionType(_, JavaType element) -> is("list", of(element));
      case ArrayType(Class<?> component, _) when component == byte.class ->
          SqlValidationStringFormats.BYTES;
      case ArrayType(_, JavaType element) -> is("list", of(element));
      case MapType(_, JavaType key, JavaType value) -> map(of(key), of(value));
      case OptionalType(_, OptionalType _) -> is("any");
      case OptionalType(_, JavaType value) -> is("optional", of(value));
      case RefType _ -> SqlValidationStringFormats.REFERENCE;
      case ConvertedType(SubstituteConversion conversion, JavaType substitute) ->
          conversion.isJson
              ? is("any")
              : SqlValidationStringFormats.of(conversion).orElseGet(() -> of(substitute));
      case NamedType(LocalTypeDescriptor descriptor) -> named(descriptor);
    };
  }

  private static JsonNode map(JsonNode key, JsonNode value) {
    return key.equals(is("string")) || key.equals(is("any"))
        ? is("map", value)
        : new Fields(Map.of("is", new Text("map"), "key", key, "of", value));
  }

  private static JsonNode floating(String kind) {
    return new Fields(
        Map.of(
            "is",
            new Text("number"),
            "as",
            new Text(kind),
            "wanted",
            new Text("a number that a " + kind + " can hold")));
  }

  private static JsonNode scalar(Scalar kind) {
    return switch (kind) {
      case BOOLEAN -> is("boolean");
      case BYTE -> whole(Byte.MIN_VALUE, Byte.MAX_VALUE);
      case SHORT -> whole(Short.MIN_VALUE, Short.MAX_VALUE);
      case INT -> whole(Integer.MIN_VALUE, Integer.MAX_VALUE);
      case LONG -> whole(Long.MIN_VALUE, Long.MAX_VALUE);
      case BIG_INTEGER -> is("whole");
      case FLOAT -> floating("float");
      case DOUBLE -> floating("double");
      case BIG_DECIMAL -> is("number");
      case CAUSE, EXIT_REASON -> is("any");
      case STRING -> is("string");
      default -> SqlValidationStringFormats.of(kind);
    };
  }

  /// A class may contain itself, so its description has a name.
  private JsonNode named(LocalTypeDescriptor descriptor) {
    String key = descriptor.type.getTypeName();
    if (types.putIfAbsent(key, JsonNode.Null.NULL) == null) {
      types.put(key, definitionOf(descriptor));
    }
    return is("named", new Text(key));
  }

  private JsonNode definitionOf(LocalTypeDescriptor descriptor) {
    return switch (descriptor) {
      case LocalRecord record -> record(record);
      case LocalEnum constants -> is("constant", texts(constants.names()));
      case LocalUnion union -> {
        Map<String, JsonNode> parts = new LinkedHashMap<>();
        union.members().forEach(each -> parts.put(TypeNormalizer.simple(each.name), named(each)));
        yield is("sealed", new Fields(parts));
      }
      case LocalValueDescriptor value -> of(value.javaType());
    };
  }

  private JsonNode record(LocalRecord record) {
    List<LocalRecord.Component> components = record.components();
    Map<String, JsonNode> fields = new LinkedHashMap<>();
    for (LocalRecord.Component each : components) {
      JsonNode form = of(each.type());
      fields.put(each.name(), each.isNullable() ? is("optional", form) : form);
    }
    // The smallest comes last, because an error names a field that the last one needs.
    List<List<String>> constructors =
        record.constructors().stream()
            .filter(each -> !each.isGuess())
            .map(each ->
                OmittedFields.needs(record, each).stream()
                    .map(place -> components.get(place).name())
                    .toList())
            .sorted(Comparator.comparingInt(names -> -names.size()))
            .toList();
    List<String> needs = new ArrayList<>(constructors.getFirst());
    constructors.forEach(needs::retainAll);
    return new Fields(
        Map.of(
            "is",
            new Text("record"),
            "name",
            new Text(TypeNormalizer.simple(record.name)),
            "fields",
            new Fields(fields),
            "constructors",
            new Items(constructors.stream().map(SqlValidationSchema::texts).toList()),
            "needs",
            texts(needs)));
  }

  private static JsonNode is(String kind) {
    return new Fields(Map.of("is", new Text(kind)));
  }

  private static JsonNode is(String kind, JsonNode of) {
    return new Fields(Map.of("is", new Text(kind), "of", of));
  }

  private static JsonNode whole(long least, long most) {
    return new Fields(
        Map.of(
            "is", new Text("whole"),
            "least", new Digits(Long.toString(least)),
            "most", new Digits(Long.toString(most))));
  }

  private static JsonNode texts(List<String> texts) {
    return new Items(texts.stream().<JsonNode>map(Text::new).toList());
  }
}
