package dev.talma.codec.format.json;

import dev.talma.codec.format.json.JsonNode.Fields;
import dev.talma.codec.format.json.JsonNode.Items;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/// Pairs the objects of a stored JSON value with those that the current classes write for it.
final class JsonAlignment {
  private JsonAlignment() {}

  /// @param pairs gets each stored object with its counterpart, the outer objects first
  static void forEachPair(JsonNode stored, JsonNode written, BiConsumer<Fields, Fields> pairs) {
    if (stored instanceof Fields before && written instanceof Fields after) {
      pairs.accept(before, after);
      before
          .fields()
          .forEach((name, field) -> {
            JsonNode counterpart = after.fields().get(name);
            if (counterpart != null) {
              forEachPair(field, counterpart, pairs);
            }
          });
    } else if (stored instanceof Items(List<JsonNode> before)
        && written instanceof Items(List<JsonNode> after)) {
      forEachElement(before, after, pairs);
    }
  }

  /// A hash set may have changed the order. An element that agrees with no other, as with a getter
  /// that reads the clock, is paired by its position, unless a setter has dropped elements.
  private static void forEachElement(
      List<JsonNode> stored, List<JsonNode> written, BiConsumer<Fields, Fields> pairs) {
    @SuppressWarnings("JdkObsolete") // most removals are at the start
    List<JsonNode> left = new LinkedList<>(written);
    List<JsonNode> unpaired = stored.stream().filter(it -> !pair(it, left, pairs)).toList();
    if (unpaired.size() == left.size()) {
      unpaired.forEach(it -> forEachPair(it, left.removeFirst(), pairs));
    }
  }

  private static boolean pair(
      JsonNode stored, List<JsonNode> candidates, BiConsumer<Fields, Fields> pairs) {
    for (var each = candidates.iterator(); each.hasNext(); ) {
      JsonNode candidate = each.next();
      if (agree(stored, candidate)) {
        each.remove();
        forEachPair(stored, candidate, pairs);
        return true;
      }
    }
    return false;
  }

  /// Whether the fields that both values have are equal. Of an array, only the length counts.
  private static boolean agree(JsonNode stored, JsonNode written) {
    if (stored instanceof Fields(Map<String, JsonNode> before)
        && written instanceof Fields(Map<String, JsonNode> after)) {
      return before.entrySet().stream()
          .allMatch(it -> agree(it.getValue(), after.getOrDefault(it.getKey(), it.getValue())));
    }
    return (stored instanceof Items(List<JsonNode> before)
            && written instanceof Items(List<JsonNode> after))
        ? before.size() == after.size()
        : stored.equals(written);
  }
}
