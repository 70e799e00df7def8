package dev.talma.codec.format.json;

import dev.talma.codec.format.json.JsonNode.Digits;
import dev.talma.codec.format.json.JsonNode.Fields;
import dev.talma.codec.format.json.JsonNode.Flag;
import dev.talma.codec.format.json.JsonNode.Items;
import dev.talma.codec.format.json.JsonNode.Null;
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
import dev.talma.codec.format.types.TypeNormalizer;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Makes up the JSON of a value, which shows a person the fields and the formats of a type. No
/// constructor has checked it.
final class JsonExample {
  /// The records around the present value. Within itself, a record is left out.
  private final Set<LocalTypeDescriptor> open = new HashSet<>();

  JsonNode of(JavaType type) {
    return switch (type) {
      case PlainType(Scalar kind, _) -> scalar(kind);
      case CollectionType(_, JavaType element) -> list(of(element));
      case ArrayType(Class<?> component, _) when component == byte.class -> new Text("AQID");
      case ArrayType(_, JavaType element) -> list(of(element));
      case MapType(_, JavaType key, JavaType value) -> map(of(key), of(value));
      case OptionalType(_, OptionalType inner) -> list(of(inner));
      case OptionalType(_, JavaType value) -> of(value);
      case RefType _ -> new Text("type:name");
      case ConvertedType(SubstituteConversion conversion, JavaType substitute) ->
          conversion.isJson
              ? new Fields(Map.of())
              : SqlValidationStringFormats.example(conversion).orElseGet(() -> of(substitute));
      case NamedType(LocalRecord record) -> record(record, false);
      case NamedType(LocalEnum constants) -> constant(constants);
      case NamedType(LocalUnion union) ->
          union.members().stream()
              .filter(each -> !open.contains(each))
              .findFirst()
              .map(this::part)
              .orElse(Null.NULL);
      case NamedType(LocalValueDescriptor value) -> of(value.javaType());
    };
  }

  private static JsonNode list(JsonNode element) {
    return new Items(element == Null.NULL ? List.of() : List.of(element));
  }

  private static JsonNode map(JsonNode key, JsonNode value) {
    if (key == Null.NULL || value == Null.NULL) {
      return new Items(List.of());
    }
    return switch (key) {
      case Text(String name) -> new Fields(Map.of(name, value));
      case Digits(String name) -> new Fields(Map.of(name, value));
      default -> list(new Items(List.of(key, value)));
    };
  }

  private static JsonNode constant(LocalEnum constants) {
    return constants.names().isEmpty() ? Null.NULL : new Text(constants.names().getFirst());
  }

  private JsonNode part(LocalTypeDescriptor part) {
    if (part instanceof LocalRecord record) {
      return record(record, true);
    }
    Map<String, JsonNode> fields = new LinkedHashMap<>();
    fields.put(JsonRecordConverter.TYPE, new Text(TypeNormalizer.simple(part.name)));
    fields.put("value", constant((LocalEnum) part));
    return new Fields(fields);
  }

  private JsonNode record(LocalRecord record, boolean isPart) {
    if (!open.add(record)) {
      return Null.NULL;
    }
    Map<String, JsonNode> fields = new LinkedHashMap<>();
    if (isPart) {
      fields.put(JsonRecordConverter.TYPE, new Text(TypeNormalizer.simple(record.name)));
    }
    for (LocalRecord.Component each : record.components()) {
      fields.put(isPart ? JsonRecordConverter.inUnion(each.name()) : each.name(), of(each.type()));
    }
    open.remove(record);
    return new Fields(fields);
  }

  static JsonNode scalar(Scalar kind) {
    return switch (kind) {
      case BOOLEAN -> new Flag(true);
      case BYTE, SHORT, INT, LONG, BIG_INTEGER -> new Digits("1");
      case FLOAT, DOUBLE, BIG_DECIMAL -> new Digits("1.5");
      case CHAR -> new Text("a");
      case STRING -> new Text("text");
      case UUID_VALUE -> new Text("123e4567-e89b-12d3-a456-426614174000");
      case DURATION -> new Text("PT15M");
      case INSTANT, OFFSET_DATE_TIME -> new Text("2027-01-31T08:00:00Z");
      case LOCAL_DATE -> new Text("2027-01-31");
      case LOCAL_TIME -> new Text("08:00");
      case LOCAL_DATE_TIME -> new Text("2027-01-31T08:00");
      case ZONED_DATE_TIME -> new Text("2027-01-31T08:00+01:00[Europe/Paris]");
      case ZONE_ID -> new Text("Europe/Paris");
      case ZONE_OFFSET -> new Text("+01:00");
      case PERIOD -> new Text("P1M");
      case URI_VALUE -> new Text("https://example.com/");
      case LOCALE -> new Text("en-GB");
      case CAUSE, EXIT_REASON -> Null.NULL;
    };
  }
}
