package dev.talma.codec.format.json;

import dev.talma.codec.format.json.JsonNode.Fields;
import dev.talma.codec.format.json.JsonNode.Text;
import dev.talma.codec.format.types.LocalEnum;
import dev.talma.codec.format.types.LocalRecord;
import dev.talma.codec.format.types.LocalTypeDescriptor;
import dev.talma.codec.format.types.LocalUnion;
import dev.talma.codec.format.types.TypeNormalizer;
import dev.talma.plumbing.SafeToString;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/// Converts values of a sealed type to JSON objects. The first field is `type`, with the simple
/// name of the record or enum. For an enum, the second field is `value`, with the name of the
/// constant.
final class JsonSealedTypeConverter implements ValueToJsonConverter {
  private static final String VALUE = "value";

  private final LocalUnion union;
  private final Map<Class<?>, String> names = new HashMap<>();
  private final Map<String, Member> members = new LinkedHashMap<>();

  /// A record or an enum that the sealed type permits.
  private sealed interface Member {
    record OfRecord(JsonRecordConverter converter) implements Member {}

    record OfEnum(LocalEnum constants) implements Member {}
  }

  JsonSealedTypeConverter(LocalUnion union) {
    this.union = union;
  }

  void link(ValueToJsonConverters converters) {
    for (LocalTypeDescriptor each : union.members()) {
      String name = TypeNormalizer.simple(each.name);
      Member member =
          each instanceof LocalEnum constants
              ? new Member.OfEnum(constants)
              : new Member.OfRecord(converters.record((LocalRecord) each));
      if (members.put(name, member) != null) {
        throw new IllegalArgumentException(
            union.name
                + " has two parts with the name "
                + name
                + ", so a stored text could mean both. Give one of them another name, with the"
                + " annotation @KnownAs");
      }
      names.put(TypeNormalizer.raw(each.type), name);
    }
  }

  @Override
  public void write(Object value, To to) {
    Class<?> type = value instanceof Enum<?> it ? it.getDeclaringClass() : value.getClass();
    String name = names.get(type);
    switch (name == null ? null : members.get(name)) {
      case Member.OfRecord(JsonRecordConverter converter) -> converter.write(value, name, to);
      case Member.OfEnum(LocalEnum constants) -> {
        to.out.writeStartObject();
        to.out.writeName(JsonRecordConverter.TYPE);
        to.out.writeString(name);
        to.out.writeName(VALUE);
        to.out.writeString(ValueToJsonConverters.nameOf(constants, value));
        to.out.writeEndObject();
      }
      case null ->
          throw new ClassCastException(
              type.getName() + " is not a permitted subtype of " + union.name);
    }
  }

  @Override
  public Object read(JsonNode node, From from) {
    if (!(node instanceof Fields(Map<String, JsonNode> fields))
        || !(fields.get(JsonRecordConverter.TYPE) instanceof Text(String name))) {
      throw JsonMisfit.of(
          node,
          "an object for " + union.name + ", with the field \"" + JsonRecordConverter.TYPE + "\",");
    }
    return switch (members.get(name)) {
      case Member.OfRecord(JsonRecordConverter converter) -> converter.read(fields, true, from);
      case Member.OfEnum(LocalEnum constants) -> {
        if (fields.get(VALUE) instanceof Text(String constant)) {
          yield ValueToJsonConverters.constant(constants, constant);
        }
        throw JsonMisfit.of(node, "an object with the field \"" + VALUE + "\"");
      }
      case null ->
          throw unknown(union, SafeToString.of(name))
              .orForCaller(
                  "the field \"type\" names no part of %s. Its parts are: %s"
                      .formatted(union.name, String.join(", ", members.keySet())));
    };
  }

  private static JsonMisfit unknown(LocalUnion union, String name) {
    return new JsonMisfit(
        "there is a "
            + name
            + ", which is no part of "
            + union.name
            + ". If the class was renamed, give it the annotation @KnownAs(\""
            + name
            + "\")");
  }
}
