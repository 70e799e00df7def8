package dev.talma.codec.format.json;

import dev.talma.codec.Removed;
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
import dev.talma.codec.format.types.MalformedException;
import dev.talma.codec.format.types.Scalar;
import dev.talma.codec.format.types.SubstituteConversion;
import dev.talma.codec.format.types.TypeCompatibility;
import dev.talma.codec.format.types.TypeNormalizer;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Compares an older schema with the present classes, and finds stored data that these classes
/// cannot read. The rules are the same as between two nodes (see [TypeCompatibility]), with two
/// differences:
///
/// - If a state can contain a class or an enum constant, the class or constant must still exist,
///   because a stored state may contain it. A class or a constant that only messages use may
///   be removed, because a message that cannot be read is parked. Only [#removal] finds this change.
/// - The type of a field may change from `T` to `Optional<T>`.
final class SchemaCompatibility {
  private static final String STATE = "The state";
  private static final String PROTOCOL = "The type of the messages";

  private final Map<String, JsonNode> stored;
  private final Subject subject;
  private final Set<String> declaredRemoved;
  private final Visitor visitor;
  private final Set<Pair> seen = new HashSet<>();

  /// What is compared.
  private enum Subject {
    STATE,
    MESSAGES,
    /// The messages without their replies, where a removed class or constant counts.
    REMOVALS
  }

  /// Learns how the current types correspond to those of the older schema.
  interface Visitor {
    Visitor NONE = new Visitor() {};

    /// Gets each current record, with the names of the stored fields that it reads.
    default void record(LocalRecord record, Set<String> storedFields) {}

    /// Gets each current collection whose stored data may have duplicates.
    default void formerList(CollectionType collection) {}
  }

  /// A type of the older schema, and the present type with which it is compared.
  private record Pair(String stored, LocalTypeDescriptor present) {}

  private SchemaCompatibility(
      Map<String, JsonNode> stored, Subject subject, Set<String> declaredRemoved, Visitor visitor) {
    this.visitor = visitor;
    this.stored = stored;
    this.subject = subject;
    this.declaredRemoved = declaredRemoved;
  }

  /// {@return a sentence that names a class or field that cannot be read; empty if all classes and
  /// fields can be read}
  ///
  /// @param schema the older schema, which [ActorTypeStoredSchema] has created
  /// @param state the present type of the state; empty if there is none
  /// @param messages the present type of the schema's messages; empty if they were all removed
  /// @throws MalformedException if the older schema is invalid
  static Optional<String> problem(
      JsonNode schema, Optional<JavaType> state, Optional<JavaType> messages, Visitor visitor) {
    Map<String, JsonNode> all = fields(schema);
    Map<String, JsonNode> types = fields(get(all, ActorTypeStoredSchema.TYPES));
    JsonNode storedState = all.get(ActorTypeStoredSchema.STATE);
    Optional<String> problem =
        storedState == null || state.isEmpty()
            ? Optional.empty()
            : new SchemaCompatibility(types, Subject.STATE, Set.of(), visitor)
                .find(storedState, state.get(), STATE);
    return problem.or(() ->
        messages.flatMap(it ->
            new SchemaCompatibility(types, Subject.MESSAGES, Set.of(), visitor)
                .find(get(all, ActorTypeStoredSchema.MESSAGES), it, PROTOCOL)));
  }

  /// {@return a sentence that names a class or enum constant which the messages of an older schema
  /// can contain, and which is gone without a [Removed] that names it} Call [#problem] first.
  static Optional<String> removal(JsonNode schema, JavaType messages) {
    Map<String, JsonNode> all = fields(schema);
    Set<String> declared =
        messages instanceof NamedType(LocalTypeDescriptor protocol)
            ? removedFrom(protocol)
            : Set.of();
    return new SchemaCompatibility(
            fields(get(all, ActorTypeStoredSchema.TYPES)), Subject.REMOVALS, declared, Visitor.NONE)
        .find(get(all, ActorTypeStoredSchema.MESSAGES), messages, PROTOCOL);
  }

  private static Set<String> removedFrom(LocalTypeDescriptor descriptor) {
    Removed declared = TypeNormalizer.raw(descriptor.type).getAnnotation(Removed.class);
    return declared == null ? Set.of() : Set.copyOf(List.of(declared.value()));
  }

  private Optional<String> find(JsonNode was, JavaType is, String what) {
    return switch (is) {
      case PlainType(Scalar kind, _) -> {
        Scalar old = was instanceof Text(String name) && !isNamedType(was) ? Scalar.of(name) : null;
        yield old != null && old.widensTo(kind) ? Optional.empty() : differ(was, is, what);
      }
      case CollectionType collection -> {
        part(was, ActorTypeStoredSchema.DUPLICATES)
            .filter(new JsonNode.Flag(true)::equals)
            .ifPresent(_ -> visitor.formerList(collection));
        yield list(was, is, collection.element(), what);
      }
      case ArrayType(Class<?> component, _) when component == byte.class ->
          was.equals(new Text(ActorTypeStoredSchema.BYTES))
              ? Optional.empty()
              : differ(was, is, what);
      case ArrayType(_, JavaType element) -> list(was, is, element, what);
      case MapType(_, JavaType key, JavaType value) ->
          part(was, ActorTypeStoredSchema.MAP)
              .map(SchemaCompatibility::items)
              .map(both ->
                  key(both.getFirst(), key, "A key of " + lower(what))
                      .or(() -> find(both.getLast(), value, "A value of " + lower(what))))
              .orElseGet(() -> differ(was, is, what));
      case OptionalType(_, JavaType value) ->
          part(was, ActorTypeStoredSchema.OPTIONAL)
              .map(it -> find(it, value, what))
              .orElseGet(() ->
                  value instanceof OptionalType ? differ(was, is, what) : find(was, value, what));
      case RefType(Class<?> protocol) ->
          part(was, ActorTypeStoredSchema.ACTOR)
                  .filter(name -> isNameOrPartOf(protocol, name))
                  .isPresent()
              ? Optional.empty()
              : differ(was, is, what);
      case ConvertedType(SubstituteConversion conversion, JavaType substitute) ->
          part(was, ActorTypeStoredSchema.CONVERTED)
              .map(SchemaCompatibility::items)
              .map(both ->
                  both.getFirst().equals(new Text(conversion.name()))
                      ? find(both.getLast(), substitute, what)
                      : differ(was, is, what))
              .orElseGet(
                  () -> conversion.isJson ? differ(was, is, what) : find(was, substitute, what));
      case NamedType(LocalTypeDescriptor descriptor) ->
          was instanceof Text(String name) && isNamedType(was)
              ? compareNamedType(name, fields(get(stored, name)), descriptor, what)
              : differ(was, is, what);
    };
  }

  /// The protocol of a reference may have [grown][GrownProtocol] from one of its parts.
  private static boolean isNameOrPartOf(Class<?> protocol, JsonNode name) {
    return name.equals(new Text(simple(TypeNormalizer.name(protocol))))
        || (protocol.isSealed()
            && Stream.of(protocol.getPermittedSubclasses())
                .anyMatch(it -> it.isRecord() && isNameOrPartOf(it, name)));
  }

  /// The key of a map must not become an Optional, because a map with Optional keys has another
  /// JSON format.
  private Optional<String> key(JsonNode was, JavaType is, String what) {
    return is instanceof OptionalType && part(was, ActorTypeStoredSchema.OPTIONAL).isEmpty()
        ? differ(was, is, what)
        : find(was, is, what);
  }

  private Optional<String> list(JsonNode was, JavaType is, JavaType element, String what) {
    return part(was, ActorTypeStoredSchema.LIST)
        .map(it -> find(it, element, "An element of " + lower(what)))
        .orElseGet(() -> differ(was, is, what));
  }

  private Optional<String> compareNamedType(
      String name, Map<String, JsonNode> was, LocalTypeDescriptor descriptor, String what) {
    if (!seen.add(new Pair(name, descriptor))) {
      return Optional.empty();
    }
    return switch (descriptor) {
      case LocalRecord record when was.containsKey(ActorTypeStoredSchema.FIELDS) ->
          record(name, fields(get(was, ActorTypeStoredSchema.FIELDS)), record)
              .or(() -> nulls(name, was, record))
              .or(() -> reply(name, was, record));
      case LocalEnum constants when was.containsKey(ActorTypeStoredSchema.CONSTANTS) ->
          constants(name, texts(get(was, ActorTypeStoredSchema.CONSTANTS)), constants);
      case LocalUnion union when was.containsKey(ActorTypeStoredSchema.PARTS) ->
          parts(name, texts(get(was, ActorTypeStoredSchema.PARTS)), union);
      case LocalUnion union when was.containsKey(ActorTypeStoredSchema.FIELDS) ->
          Optional.of(
              "%s is stored as the record %s and is the sealed interface %s now. %s"
                  .formatted(
                      what,
                      simple(name),
                      simple(union.name),
                      what.equals(PROTOCOL)
                          ? "Write @KnownAs(\"%s\") before the part that replaces the record"
                              .formatted(simple(name))
                          : remedy(what)));
      case LocalRecord record when was.containsKey(ActorTypeStoredSchema.PARTS) ->
          Optional.of(
              "%s is stored as the sealed interface %s and is the record %s now. %s"
                  .formatted(what, simple(name), simple(record.name), remedy(what)));
      default -> differ(new Text(name), new NamedType(descriptor), what);
    };
  }

  private Optional<String> record(String name, Map<String, JsonNode> was, LocalRecord record) {
    visitor.record(record, was.keySet());
    for (LocalRecord.Component each : record.components()) {
      JsonNode old = was.get(each.name());
      if (old != null) {
        Optional<String> problem =
            find(old, each.type(), "Field " + each.name() + " of " + simple(name));
        if (problem.isPresent()) {
          return problem;
        }
      }
    }
    Set<String> present =
        record.components().stream()
            .map(LocalRecord.Component::name)
            .filter(was::containsKey)
            .collect(Collectors.toSet());
    return TypeCompatibility.constructor(present, record.descriptor()).isPresent()
        ? Optional.empty()
        : Optional.of(
            simple(name)
                + " needs the field "
                + TypeCompatibility.missing(present, record.descriptor())
                + ", which the stored data do not have. "
                + record.remedyForNewField());
  }

  private static Optional<String> nulls(
      String name, Map<String, JsonNode> was, LocalRecord record) {
    List<String> nullable =
        texts(was.getOrDefault(ActorTypeStoredSchema.NULLABLE, new Items(List.of())));
    return record.components().stream()
        .filter(each -> !each.isNullable() && nullable.contains(each.name()))
        .findFirst()
        .map(each ->
            "Field %s of %s can be null in the stored data, and its type forbids null now. Keep it nullable, or give it another name"
                .formatted(each.name(), simple(name)));
  }

  private Optional<String> reply(String name, Map<String, JsonNode> was, LocalRecord record) {
    JsonNode old = was.get(ActorTypeStoredSchema.REPLY);
    return old == null || subject == Subject.REMOVALS
        ? Optional.empty()
        : record.reply().flatMap(is -> find(old, is, "The reply to " + simple(name)));
  }

  private Optional<String> constants(String name, List<String> was, LocalEnum constants) {
    return was.stream()
        .filter(each -> !constants.names().contains(each))
        .flatMap(
            each -> gone("The constant " + each + " of " + simple(name), each, constants).stream())
        .findFirst();
  }

  private Optional<String> parts(String name, List<String> was, LocalUnion union) {
    for (String each : was) {
      Optional<LocalTypeDescriptor> part =
          union.members().stream()
              .filter(it -> TypeNormalizer.simple(it.name).equals(simple(each)))
              .findFirst();
      Optional<String> problem =
          part.isPresent()
              ? compareNamedType(each, fields(get(stored, each)), part.get(), simple(each))
              : gone(simple(each) + ", a part of " + simple(name) + ",", simple(each), union);
      if (problem.isPresent()) {
        return problem;
      }
    }
    return Optional.empty();
  }

  private Optional<String> gone(String what, String name, LocalTypeDescriptor owner) {
    String text =
        switch (subject) {
          case STATE ->
              "%s is not known any more, and a stored state can hold it. Keep it; or, if it was renamed, give it the annotation @KnownAs(\"%s\")";
          case REMOVALS ->
              "%s is not known any more, and a stored reminder or message can hold it, which would be parked. If it was renamed, give it the annotation @KnownAs(\"%s\"). Otherwise keep it until none is stored, and then write @Removed(\"%2$s\") before %3$s";
          case MESSAGES -> "";
        };
    boolean isDeclared =
        subject == Subject.REMOVALS
            && (declaredRemoved.contains(name) || removedFrom(owner).contains(name));
    return text.isEmpty() || isDeclared
        ? Optional.empty()
        : Optional.of(text.formatted(what, name, simple(owner.name)));
  }

  private Optional<String> differ(JsonNode was, JavaType is, String what) {
    return Optional.of(
        what
            + " is stored as "
            + words(was)
            + " and is of type "
            + words(is)
            + " now. "
            + remedy(what));
  }

  private static String remedy(String what) {
    return "Give it its former type again, or "
        + (what.equals(STATE) ? "give the actor type another name" : "another name");
  }

  // --- words

  private String words(JsonNode was) {
    if (was instanceof Text(String name)) {
      return isNamedType(was) ? simple(name) : name;
    }
    Map<String, JsonNode> type = fields(was);
    for (String each :
        List.of(
            ActorTypeStoredSchema.LIST,
            ActorTypeStoredSchema.OPTIONAL,
            ActorTypeStoredSchema.ACTOR)) {
      JsonNode inner = type.get(each);
      if (inner != null) {
        return words(each, inner instanceof Text(String it) ? simple(it) : words(inner));
      }
    }
    if (type.containsKey(ActorTypeStoredSchema.CONVERTED)) {
      return words(items(get(type, ActorTypeStoredSchema.CONVERTED)).getFirst());
    }
    List<JsonNode> both = items(get(type, ActorTypeStoredSchema.MAP));
    return "Map of " + words(both.getFirst()) + " to " + words(both.getLast());
  }

  private static String words(String kind, String inner) {
    return switch (kind) {
      case ActorTypeStoredSchema.LIST -> "List of " + inner;
      case ActorTypeStoredSchema.OPTIONAL -> "Optional of " + inner;
      default -> "ActorRef of " + inner;
    };
  }

  /// {@return a type in words}
  static String words(JavaType is) {
    return switch (is) {
      case PlainType(Scalar kind, _) -> kind.text;
      case CollectionType(_, JavaType element) -> words(ActorTypeStoredSchema.LIST, words(element));
      case ArrayType(Class<?> component, _) when component == byte.class ->
          ActorTypeStoredSchema.BYTES;
      case ArrayType(_, JavaType element) -> words(ActorTypeStoredSchema.LIST, words(element));
      case MapType(_, JavaType key, JavaType value) ->
          "Map of " + words(key) + " to " + words(value);
      case OptionalType(_, JavaType value) -> words(ActorTypeStoredSchema.OPTIONAL, words(value));
      case RefType(Class<?> protocol) ->
          words(ActorTypeStoredSchema.ACTOR, TypeNormalizer.simple(TypeNormalizer.name(protocol)));
      case ConvertedType(SubstituteConversion conversion, _) -> conversion.name();
      case NamedType(LocalTypeDescriptor descriptor) -> TypeNormalizer.simple(descriptor.name);
    };
  }

  static String lower(String what) {
    return what.substring(0, 1).toLowerCase(Locale.ROOT) + what.substring(1);
  }

  private static String simple(String name) {
    return TypeNormalizer.simple(name);
  }

  // --- the parts of a schema

  private boolean isNamedType(JsonNode type) {
    return type instanceof Text(String name) && stored.containsKey(name);
  }

  private static Optional<JsonNode> part(JsonNode type, String name) {
    return type instanceof Fields(Map<String, JsonNode> fields)
        ? Optional.ofNullable(fields.get(name))
        : Optional.empty();
  }

  static JsonNode get(Map<String, JsonNode> fields, String name) {
    JsonNode value = fields.get(name);
    if (value == null) {
      throw new MalformedException("it lacks the field \"" + name + "\"");
    }
    return value;
  }

  static Map<String, JsonNode> fields(JsonNode node) {
    if (node instanceof Fields(Map<String, JsonNode> fields)) {
      return fields;
    }
    throw new MalformedException("it has " + node.words() + " in place of an object");
  }

  private static List<JsonNode> items(JsonNode node) {
    if (node instanceof Items(List<JsonNode> items) && !items.isEmpty()) {
      return items;
    }
    throw new MalformedException("it has " + node.words() + " in place of an array");
  }

  private static List<String> texts(JsonNode node) {
    if (!(node instanceof Items(List<JsonNode> items))) {
      throw new MalformedException("it has " + node.words() + " in place of an array");
    }
    return items.stream()
        .map(each -> each instanceof Text(String text) ? text : each.words())
        .toList();
  }
}
