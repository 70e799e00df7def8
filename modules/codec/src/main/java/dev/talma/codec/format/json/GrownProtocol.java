package dev.talma.codec.format.json;

import dev.talma.codec.format.json.JsonNode.Fields;
import dev.talma.codec.format.json.JsonNode.Flag;
import dev.talma.codec.format.json.JsonNode.Items;
import dev.talma.codec.format.json.JsonNode.Text;
import dev.talma.codec.format.types.JavaType;
import dev.talma.codec.format.types.JavaType.NamedType;
import dev.talma.codec.format.types.LocalRecord;
import dev.talma.codec.format.types.LocalUnion;
import dev.talma.codec.format.types.TypeNormalizer;
import dev.talma.plumbing.SafeToString;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/// Lets a protocol of one record grow into a sealed interface. The record is then the part with its name.
///
/// For example, a reminder was stored as `{"more":10}` when the protocol was the record `Points`. The new
/// classes read it as `{"type":"Points","more":10}`. The old classes read that text, too, and reject
/// `{"type":"Spend","more":10}` as an unknown message.
final class GrownProtocol {
  /// The mark of a schema whose protocol is a record, and whose program rejects other parts in this way.
  /// Without that check, a node would read a `Spend` as a `Points`.
  private static final String CHECKS_TYPE = "messages of other classes are rejected";

  private static final String TYPE = JsonRecordConverter.TYPE;

  private final JavaType messages;
  private final List<JsonNode> schemas;

  /// The index of the latest schema whose protocol is a record; -1 if there is none, or the protocol is no
  /// sealed interface now.
  private final int latest;

  /// @param schemas the stored schemas, oldest first
  GrownProtocol(JavaType messages, List<JsonNode> schemas) {
    this.messages = messages;
    this.schemas = schemas;
    this.latest =
        IntStream.range(0, schemas.size())
            .filter(i -> messages instanceof NamedType(LocalUnion _) && isOfRecord(schemas.get(i)))
            .max()
            .orElse(-1);
  }

  /// {@return a schema for a store, with [#CHECKS_TYPE] if its protocol is a record}
  static JsonNode marked(JsonNode schema) {
    Map<String, JsonNode> all = new LinkedHashMap<>(SchemaCompatibility.fields(schema));
    if (isOfRecord(schema)) {
      all.put(CHECKS_TYPE, new Flag(true));
    }
    return new Fields(all);
  }

  /// {@return the current type that reads the messages of a stored schema; empty if that was a part, which
  /// the protocol has lost since}
  Optional<JavaType> readerOf(JsonNode schema) {
    if (latest < 0 || !isOfRecord(schema)) {
      return Optional.of(messages);
    }
    return ((LocalUnion) ((NamedType) messages).descriptor())
        .members().stream()
            .filter(
                it -> it instanceof LocalRecord && TypeNormalizer.simple(it.name).equals(name()))
            .<JavaType>map(NamedType::new)
            .findFirst()
            .or(() -> hasGrownBefore() ? Optional.empty() : Optional.of(messages));
  }

  /// {@return why the texts of the record and of the sealed interface cannot be told apart}
  Optional<SchemaHistory.Problem> ambiguity() {
    return problemIf(
        () -> schemas.stream().anyMatch(GrownProtocol::hasFieldType),
        "That record has a field \"type\", in which a sealed interface stores the name of its part. Keep the record, and give the new message to another actor type");
  }

  /// {@return why the program that has used a store so far would misread the new messages}
  Optional<SchemaHistory.Problem> problemOfRelease() {
    return problemIf(
        () -> !SchemaCompatibility.fields(schemas.get(latest)).containsKey(CHECKS_TYPE),
        "An earlier release of Talma would read each new message as that record. Deploy this release with the record first");
  }

  private Optional<SchemaHistory.Problem> problemIf(BooleanSupplier applies, String why) {
    return latest >= 0 && !hasGrownBefore() && applies.getAsBoolean()
        ? Optional.of(
            new SchemaHistory.Problem(
                latest,
                "The protocol was the record %s, and is a sealed interface now. %s"
                    .formatted(name(), why)))
        : Optional.empty();
  }

  /// {@return a message in the form that the current protocol writes}
  ///
  /// @throws JsonMisfit if the protocol is a record, and the message is another part of its successor
  JsonNode adapt(JsonNode message) {
    if (!(message instanceof Fields(Map<String, JsonNode> fields))) {
      return message;
    }
    if (latest >= 0 && !fields.containsKey(TYPE)) {
      Map<String, JsonNode> part = new LinkedHashMap<>(Map.of(TYPE, new Text(name())));
      fields.forEach((key, field) -> part.put(JsonRecordConverter.inUnion(key), field));
      return new Fields(part);
    }
    // A sealed interface writes the name first. A later version of the record may add a field
    // "type".
    if (messages instanceof NamedType(LocalRecord record)
        && fields.get(TYPE) instanceof Text(String part)
        && fields.keySet().iterator().next().equals(TYPE)
        && record.components().stream().noneMatch(it -> it.name().equals(TYPE))
        && schemas.stream().noneMatch(GrownProtocol::hasFieldType)) {
      if (!part.equals(TypeNormalizer.simple(record.name))) {
        throw new JsonMisfit(
            "there is a %s, which this version does not know: its protocol is the record %s"
                .formatted(SafeToString.of(part), record.name));
      }
      Map<String, JsonNode> plain = new LinkedHashMap<>(fields);
      plain.remove(TYPE);
      return new Fields(plain);
    }
    return message;
  }

  private String name() {
    return TypeNormalizer.simple(protocolOf(schemas.get(latest)).orElseThrow());
  }

  /// Whether the store has accepted a sealed interface with the record as its part.
  private boolean hasGrownBefore() {
    return schemas.stream()
        .anyMatch(schema ->
            definitionOf(schema).get(ActorTypeStoredSchema.PARTS) instanceof Items(var parts)
                && parts.stream()
                    .anyMatch(it ->
                        it instanceof Text(String part)
                            && TypeNormalizer.simple(part).equals(name())));
  }

  private static boolean isOfRecord(JsonNode schema) {
    return definitionOf(schema).containsKey(ActorTypeStoredSchema.FIELDS);
  }

  private static boolean hasFieldType(JsonNode schema) {
    return definitionOf(schema).get(ActorTypeStoredSchema.FIELDS) instanceof Fields(var fields)
        && fields.containsKey(TYPE);
  }

  private static Optional<String> protocolOf(JsonNode schema) {
    return SchemaCompatibility.fields(schema).get(ActorTypeStoredSchema.MESSAGES)
            instanceof Text(String name)
        ? Optional.of(name)
        : Optional.empty();
  }

  /// {@return the description of a schema's protocol; empty for a simple value or a collection}
  private static Map<String, JsonNode> definitionOf(JsonNode schema) {
    Map<String, JsonNode> types =
        SchemaCompatibility.fields(
            SchemaCompatibility.get(
                SchemaCompatibility.fields(schema), ActorTypeStoredSchema.TYPES));
    return protocolOf(schema).map(types::get).map(SchemaCompatibility::fields).orElse(Map.of());
  }

  /// Converts whole messages. It adapts each text that a store has.
  record Converter(ValueToJsonConverter protocol) implements ValueToJsonConverter {
    @Override
    public void write(Object value, To to) {
      protocol.write(value, to);
    }

    @Override
    public Object read(JsonNode node, From from) {
      return protocol.read(from.protocol == null ? node : from.protocol.adapt(node), from);
    }
  }
}
