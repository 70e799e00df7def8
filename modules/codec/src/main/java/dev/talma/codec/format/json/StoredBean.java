package dev.talma.codec.format.json;

import dev.talma.codec.format.json.JsonNode.Fields;
import dev.talma.codec.format.json.JsonNode.Items;
import dev.talma.codec.format.types.MalformedException;
import dev.talma.codec.format.types.SubstituteConversion;
import dev.talma.codec.format.types.UnwritableException;
import dev.talma.spi.PlainText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// A stored value that Jackson reads. This class finds the stored properties that the current beans
/// lack. A store knows only the name of a bean, so the stored JSON is compared with what Jackson writes
/// for it.
record StoredBean(SubstituteConversion conversion, JsonNode json) {
  private static final String MARK = "talma-probe";

  /// Jackson rejects this value for a typed property, and writes it again for an untyped one.
  private static final JsonNode PROBE = JsonText.parse("[[\"" + MARK + "\"],{}]");

  /// A stored object with properties that its bean lacks.
  ///
  /// @param bean the name of the outermost bean
  /// @param unknown the properties that the bean does not mention
  /// @param erased the properties that the bean ignores by name, as with `@JsonIgnoreProperties`
  /// @param added the properties of the bean that the stored object lacks, apart from computed ones
  record Difference(
      String bean,
      Fields stored,
      Map<String, JsonNode> unknown,
      Map<String, JsonNode> erased,
      List<String> added) {

    /// {@return why a write could lose a value} For example, the stored object has `balance`, and the
    /// bean has `cents`, which has begun at zero.
    Optional<String> possibleRename() {
      return unknown.entrySet().stream()
          .filter(it -> !added.isEmpty() && DroppedFields.isValue(it.getValue()))
          .map(it -> PlainText.of(it.getKey()))
          .findFirst()
          .map(
              lost ->
                  ("A bean in %s has lost the stored property %s and gained the property %s, which may"
                          + " be a rename. If it is, write @JsonAlias(\"%2$s\") before the new property."
                          + " If the stored values are not needed, write"
                          + " @JsonIgnoreProperties(\"%2$s\") before the bean's class")
                      .formatted(bean, lost, String.join(", ", added)));
    }
  }

  List<Difference> differences() {
    List<Difference> found = new ArrayList<>();
    Map<List<Object>, Boolean> probed = new HashMap<>();
    rewritten()
        .map(JsonText::parse)
        .ifPresent(
            written ->
                JsonAlignment.forEachPair(
                    json, written, (before, after) -> compare(before, after, probed, found)));
    Set<String> ignored = found.isEmpty() ? Set.of() : ignoredByName();
    for (Difference each : found) {
      for (String name : ignored) {
        Optional.ofNullable(each.unknown.remove(name)).ifPresent(it -> each.erased.put(name, it));
      }
    }
    return found;
  }

  /// @param probed whether Jackson skips a property, by its name and the properties of its bean
  private void compare(
      Fields stored, Fields written, Map<List<Object>, Boolean> probed, List<Difference> found) {
    Set<String> properties = written.fields().keySet();
    Map<String, JsonNode> unknown = new LinkedHashMap<>(stored.fields());
    unknown.keySet().removeAll(properties);
    Predicate<String> isRead =
        name -> !probed.computeIfAbsent(List.of(name, properties), _ -> skips(stored, name));
    unknown.keySet().removeIf(isRead);
    if (!unknown.isEmpty()) {
      List<String> added =
          properties.stream()
              .filter(it -> !stored.fields().containsKey(it))
              .filter(isRead)
              .toList();
      found.add(
          new Difference(
              conversion.type.getSimpleName(), stored, unknown, new LinkedHashMap<>(), added));
    }
  }

  /// Jackson also reads properties that it does not write, such as an alias. Such a value must not be
  /// kept, because it would replace the newer value at the next load.
  private boolean skips(Fields stored, String property) {
    JsonNode value = stored.fields().put(property, PROBE);
    try {
      return rewritten().filter(it -> !it.contains(MARK)).isPresent();
    } finally {
      stored.fields().compute(property, (_, _) -> value);
    }
  }

  private Optional<String> rewritten() {
    try {
      return Optional.of((String) conversion.toSubstitute(conversion.fromSubstitute(text(json))));
    } catch (MalformedException | UnwritableException _) {
      return Optional.empty();
    }
  }

  /// Jackson names only the first ignored property, so each round removes one name.
  private Set<String> ignoredByName() {
    Set<String> names = new HashSet<>();
    boolean hasFound = true;
    while (hasFound) {
      hasFound =
          conversion.firstIgnoredProperty(text(without(names, json))).map(names::add).orElse(false);
    }
    return names;
  }

  private static JsonNode without(Set<String> names, JsonNode node) {
    if (node instanceof Fields(Map<String, JsonNode> fields)) {
      Map<String, JsonNode> kept = new LinkedHashMap<>(fields);
      kept.keySet().removeAll(names);
      kept.replaceAll((_, field) -> without(names, field));
      return new Fields(kept);
    }
    return node instanceof Items(List<JsonNode> items)
        ? new Items(items.stream().map(it -> without(names, it)).toList())
        : node;
  }

  private static String text(JsonNode node) {
    return JsonText.write(out -> JsonText.write(node, out));
  }
}
