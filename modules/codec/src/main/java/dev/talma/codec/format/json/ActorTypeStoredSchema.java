package dev.talma.codec.format.json;

import dev.talma.codec.format.json.JsonNode.Fields;
import dev.talma.codec.format.json.JsonNode.Flag;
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
import dev.talma.codec.format.types.TypeNormalizer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Describes the types of states, messages and replies as JSON. [SchemaCompatibility] reads this
/// description, and people who look into a store can read it, too. An example:
///
/// ```json
/// {
///   "state" : "Account",
///   "messages" : "Bank",
///   "types" : {
///     "Account" : { "fields" : { "balance" : "long", "notes" : { "list" : "String" } } },
///     "Bank" : { "parts" : [ "Deposit", "Balance" ] },
///     "Deposit" : { "fields" : { "amount" : "long" } },
///     "Balance" : { "fields" : { }, "reply" : "long" }
///   }
/// }
/// ```
///
/// A store recognizes classes that it has accepted by this description. So the description of
/// unchanged classes must stay the same in all releases, apart from its *marks*. A mark is a further
/// field with a boolean value, which releases that do not know it ignore. One mark tells a list in
/// a state from a set: `{ "list" : "String", "duplicates" : true }`. A set has
/// the mark, too, or its schema would equal the unmarked schema of a list. [BeanHistory] and
/// [SchemaHistory#KEEPS_VALUES] add marks to the outermost object.
final class ActorTypeStoredSchema {
  static final String STATE = "state";
  static final String MESSAGES = "messages";
  static final String TYPES = "types";
  static final String FIELDS = "fields";
  static final String NULLABLE = "nullable";
  static final String REPLY = "reply";
  static final String PARTS = "parts";
  static final String CONSTANTS = "constants";
  static final String LIST = "list";
  static final String DUPLICATES = "duplicates";
  static final String MAP = "map";
  static final String OPTIONAL = "optional";
  static final String BYTES = "bytes";
  static final String ACTOR = "actor";
  static final String CONVERTED = "converted";

  private final Map<LocalTypeDescriptor, String> names = new LinkedHashMap<>();
  private final Set<String> taken = new HashSet<>(Set.of(BYTES));
  private final Deque<LocalTypeDescriptor> open = new ArrayDeque<>();

  private final boolean hasMarks;

  /// Whether the types that are being described belong to the state.
  private boolean isInState;

  private ActorTypeStoredSchema(boolean hasMarks) {
    this.hasMarks = hasMarks;
  }

  /// {@return the schema of an actor type: the JSON that describes its state, messages and replies}
  ///
  /// @param state the type of the state; empty if the actor type has no state
  /// @param messages the type of the messages
  static JsonNode of(Optional<JavaType> state, JavaType messages) {
    return new ActorTypeStoredSchema(false).describe(state, messages, List.of());
  }

  /// {@return as [#of], with marks}
  ///
  /// @param records the records within the state
  static JsonNode marked(Optional<JavaType> state, JavaType messages, List<LocalRecord> records) {
    return new ActorTypeStoredSchema(true).describe(state, messages, records);
  }

  static JsonNode withoutMarks(JsonNode schema) {
    if (schema instanceof Fields(Map<String, JsonNode> fields)) {
      Map<String, JsonNode> plain = new LinkedHashMap<>(fields);
      plain.values().removeIf(Flag.class::isInstance);
      plain.replaceAll((_, field) -> withoutMarks(field));
      return new Fields(plain);
    }
    return schema instanceof Items(List<JsonNode> items)
        ? new Items(items.stream().map(ActorTypeStoredSchema::withoutMarks).toList())
        : schema;
  }

  private JsonNode describe(
      Optional<JavaType> state, JavaType messages, List<LocalRecord> records) {
    Map<String, JsonNode> all = new LinkedHashMap<>();
    isInState = true;
    state.ifPresent(it -> all.put(STATE, type(it)));
    isInState = false;
    all.put(MESSAGES, type(messages));
    Map<String, JsonNode> types = new LinkedHashMap<>();
    for (LocalTypeDescriptor next = open.poll(); next != null; next = open.poll()) {
      isInState = next instanceof LocalRecord record && records.contains(record);
      types.put(name(next), definitionOf(next));
    }
    all.put(TYPES, new Fields(types));
    return new Fields(all);
  }

  private JsonNode type(JavaType type) {
    return switch (type) {
      case PlainType(Scalar kind, _) -> new Text(kind.text);
      case CollectionType(JavaType.CollectionKind kind, JavaType element) ->
          list(element, kind.isSequence());
      case ArrayType(Class<?> component, _) when component == byte.class -> new Text(BYTES);
      case ArrayType(_, JavaType element) -> list(element, true);
      case MapType(_, JavaType key, JavaType value) ->
          field(MAP, new Items(List.of(type(key), type(value))));
      case OptionalType(_, JavaType value) -> field(OPTIONAL, type(value));
      case RefType(Class<?> protocol) ->
          field(ACTOR, new Text(TypeNormalizer.simple(TypeNormalizer.name(protocol))));
      case ConvertedType(SubstituteConversion conversion, JavaType substitute) ->
          field(CONVERTED, new Items(List.of(new Text(conversion.name()), type(substitute))));
      case NamedType(LocalTypeDescriptor descriptor) -> new Text(name(descriptor));
    };
  }

  private JsonNode list(JavaType element, boolean allowsDuplicates) {
    Map<String, JsonNode> all = new LinkedHashMap<>();
    all.put(LIST, type(element));
    if (hasMarks && isInState) {
      all.put(DUPLICATES, new Flag(allowsDuplicates));
    }
    return new Fields(all);
  }

  private static JsonNode field(String name, JsonNode value) {
    return new Fields(Map.of(name, value));
  }

  private JsonNode definitionOf(LocalTypeDescriptor descriptor) {
    return switch (descriptor) {
      case LocalRecord record -> {
        Map<String, JsonNode> fields = new LinkedHashMap<>();
        record.components().forEach(each -> fields.put(each.name(), type(each.type())));
        Map<String, JsonNode> all = new LinkedHashMap<>();
        all.put(FIELDS, new Fields(fields));
        List<String> nullable =
            record.components().stream()
                .filter(each -> each.nulls() == LocalRecord.Nulls.DECLARED)
                .map(LocalRecord.Component::name)
                .sorted()
                .toList();
        if (!nullable.isEmpty()) {
          all.put(NULLABLE, texts(nullable));
        }
        record.reply().ifPresent(reply -> all.put(REPLY, type(reply)));
        yield new Fields(all);
      }
      case LocalEnum constants -> field(CONSTANTS, texts(constants.names()));
      case LocalUnion union ->
          field(PARTS, texts(union.members().stream().map(this::name).toList()));
      case LocalValueDescriptor value -> type(value.javaType());
    };
  }

  private static JsonNode texts(List<String> texts) {
    return new Items(texts.stream().<JsonNode>map(Text::new).toList());
  }

  /// {@return the name of a type in the description} The name in the description is the simple name
  /// of the class. If another type already has the simple name, the full name of the class is used.
  private String name(LocalTypeDescriptor descriptor) {
    String known = names.get(descriptor);
    if (known != null) {
      return known;
    }
    String simple = TypeNormalizer.simple(descriptor.name);
    String name = Scalar.of(simple) == null && taken.add(simple) ? simple : descriptor.name;
    taken.add(name);
    names.put(descriptor, name);
    open.add(descriptor);
    return name;
  }
}
