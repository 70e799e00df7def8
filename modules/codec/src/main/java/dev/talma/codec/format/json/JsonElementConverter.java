package dev.talma.codec.format.json;

import org.jspecify.annotations.Nullable;

/// Converts the elements of a collection or an array, or the values of a map, which may be null.
///
/// @param where the place of the elements in words, for error messages
record JsonElementConverter(ValueToJsonConverter converter, boolean allowsNull, String where) {

  void write(@Nullable Object value, ValueToJsonConverter.To to) {
    if (value != null || !allowsNull) {
      ValueToJsonConverters.write(converter, value, where, to);
    } else {
      to.out.writeNull();
    }
  }

  @Nullable Object read(JsonNode node, String place, ValueToJsonConverter.From from) {
    return allowsNull && node == JsonNode.Null.NULL
        ? null
        : ValueToJsonConverters.read(converter, node, place, from);
  }
}
