package dev.talma.codec.format.json;

import dev.talma.codec.format.json.JsonNode.Fields;
import dev.talma.codec.format.json.JsonNode.Items;
import dev.talma.codec.format.json.ValueToJsonConverters.TextConverter;
import dev.talma.codec.format.types.JavaType.MapType;
import dev.talma.codec.format.types.ValueWriterFactory;
import dev.talma.codec.format.types.WriteContext;
import dev.talma.plumbing.Utf16Surrogates;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/// Converts maps to JSON. If the keys can be converted to strings, a map becomes an object. If some
/// keys cannot be converted to strings, the map becomes an array of pairs.
///
/// @param type the type of the map
/// @param key converts the keys
/// @param value converts the values
/// @param names converts the keys to field names; null if the keys cannot be converted to strings
/// @param where the place of the map in words, for error messages
record JsonMapConverter(
    MapType type,
    ValueToJsonConverter key,
    JsonElementConverter value,
    @Nullable TextConverter names,
    String where)
    implements ValueToJsonConverter {

  @Override
  public void write(Object map, To to) {
    if (map instanceof SortedMap<?, ?> it) {
      ValueWriterFactory.checkOrder(it.comparator(), where);
    }
    Map<?, ?> entries = (Map<?, ?>) map;
    BoundedJsonWriter.beforeWriting(entries.size(), to);
    to.enter(where);
    if (names != null && areNames(entries, names)) {
      to.out.writeStartObject();
      entries.forEach((k, v) -> field(names, k, v, to));
      to.out.writeEndObject();
    } else {
      to.out.writeStartArray();
      entries.forEach((k, v) -> pair(k, v, to));
      to.out.writeEndArray();
    }
    to.leave();
  }

  /// {@return whether all keys can be field names} The JSON parser refuses a field name in which
  /// one half of a surrogate pair is missing. Such a name arises if a program cuts a string within
  /// an emoji.
  private static boolean areNames(Map<?, ?> entries, TextConverter converter) {
    if (converter.isFree()) {
      for (Object each : entries.keySet()) {
        if (each != null && Utf16Surrogates.hasHalfPair(converter.text().apply(each))) {
          return false;
        }
      }
    }
    return true;
  }

  private void pair(@Nullable Object mapKey, @Nullable Object mapped, To to) {
    to.out.writeStartArray();
    ValueToJsonConverters.write(key, mapKey, "a key of " + where, to);
    value.write(mapped, to);
    to.out.writeEndArray();
  }

  private void field(
      TextConverter converter, @Nullable Object mapKey, @Nullable Object mapped, To to) {
    if (mapKey == null) {
      throw WriteContext.missing("a key of " + where);
    }
    to.out.writeName(converter.text().apply(mapKey));
    value.write(mapped, to);
  }

  @Override
  public Object read(JsonNode node, From from) {
    Map<Object, @Nullable Object> map = type.newMap();
    from.enter();
    if (names != null && node instanceof Fields(Map<String, JsonNode> fields)) {
      int index = 0;
      for (Map.Entry<String, JsonNode> each : fields.entrySet()) {
        try {
          map.put(names.value().apply(each.getKey()), value.read(each.getValue(), "", from));
        } catch (JsonMisfit e) {
          throw e.in("[" + index + "]"); // a key is data, and must not reach the log
        }
        index++;
      }
      from.keptKeys(map.size(), fields.size());
    } else if (node instanceof Items(List<JsonNode> items)) {
      for (int i = 0; i < items.size(); i++) {
        readPair(items.get(i), "[" + i + "]", map, from);
      }
      from.keptKeys(map.size(), items.size());
    } else {
      throw JsonMisfit.of(node, names == null ? "an array of keys with their values" : "an object");
    }
    from.leave();
    return type.readOnly(map);
  }

  private void readPair(JsonNode pair, String place, Map<Object, @Nullable Object> map, From from) {
    if (!(pair instanceof Items(List<JsonNode> items)) || items.size() != 2) {
      throw JsonMisfit.of(pair, "an array of a key and its value").in(place);
    }
    map.put(
        ValueToJsonConverters.read(key, items.getFirst(), place + "[0]", from),
        value.read(items.getLast(), place + "[1]", from));
  }
}
