package dev.talma.codec.format.json;

import dev.talma.codec.format.types.LocalRecord;
import dev.talma.codec.format.types.TypeNormalizer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/// Finds the fields whose stored values the current classes would drop, such as `Purse.coins`. A null
/// or an empty collection is no value.
///
/// *Threading*: immutable.
public final class DroppedFields {
  private final ActorJsonCodec json;
  private final SchemaHistory history;

  /// If the classes have never changed, no text needs to be read.
  private final boolean hasOtherVersions;

  /// Compares the current classes with the schemas of a store.
  ///
  /// @param json the current classes
  /// @param storedSchemas as for [ActorJsonCodec#history]
  public DroppedFields(ActorJsonCodec json, List<String> storedSchemas) {
    this.json = json;
    this.history = json.history(storedSchemas);
    this.hasOtherVersions = !Set.of(json.schema()).containsAll(storedSchemas);
  }

  /// {@return the fields that the next write of a state erases} It keeps those of newer classes.
  ///
  /// @param text a state that the classes can read
  public Set<String> inState(String text) {
    return find(
        json.states().orElseThrow(),
        text,
        (record, field) -> history.removed(record).contains(field));
  }

  /// {@return the fields of a message that its receiver never sees}
  ///
  /// @param text a message that the classes can read
  public Set<String> inMessage(String text) {
    return find(json.messages(), text, (_, _) -> true);
  }

  private Set<String> find(
      ActorJsonCodec.Kind kind, String text, BiPredicate<LocalRecord, String> drops) {
    Set<String> found = new TreeSet<>();
    if (hasOtherVersions) {
      var from = new ValueToJsonConverter.From(null);
      from.onLacking =
          (record, fields) ->
              fields.forEach(
                  (field, value) -> {
                    if (isValue(value) && drops.test(record, field)) {
                      found.add(TypeNormalizer.simple(record.name) + "." + field);
                    }
                  });
      Object _ = kind.read(text, from);
    }
    return found;
  }

  private static boolean isValue(JsonNode node) {
    return switch (node) {
      case JsonNode.Null _ -> false;
      case JsonNode.Items(List<JsonNode> items) -> !items.isEmpty();
      case JsonNode.Fields(Map<String, JsonNode> fields) -> !fields.isEmpty();
      default -> true;
    };
  }
}
