package dev.talma.codec.format.json;

import dev.talma.codec.format.types.WriteContext;
import dev.talma.durable.References;
import org.jspecify.annotations.Nullable;

/// Converts the elements of a collection or an array, or the values of a map, which may be null.
///
/// @param where the place of the elements in words, for error messages
/// @param references knows whether each node can read a null
record JsonElementConverter(
    ValueToJsonConverter converter, boolean allowsNull, String where, References references) {

  void write(@Nullable Object value, ValueToJsonConverter.To to) {
    if (value != null || !allowsNull) {
      ValueToJsonConverters.write(converter, value, where, to);
    } else if (references.hasOlderNodes()) {
      throw WriteContext.tooEarlyForNull(where);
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
