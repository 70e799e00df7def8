package dev.talma.codec.format.json;

import dev.talma.codec.format.json.JsonNode.Items;
import dev.talma.codec.format.json.JsonNode.Null;
import dev.talma.codec.format.types.JavaType.OptionalType;
import dev.talma.codec.format.types.ValueWriterFactory;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Converts an Optional to JSON: its value, or null if it is empty. An Optional that contains
/// another Optional becomes an array with one element, or an empty array. If an empty inner
/// Optional were also null, null would have two meanings.
///
/// @param type the type of the Optional
/// @param value converts the value in the Optional
/// @param nested whether the value in the Optional is also an Optional
record JsonOptionalConverter(OptionalType type, ValueToJsonConverter value, boolean nested)
    implements ValueToJsonConverter {

  @Override
  public void write(Object optional, To to) {
    @Nullable Object held = ValueWriterFactory.held(optional);
    if (nested) {
      to.out.writeStartArray();
    }
    if (held != null) {
      value.write(held, to);
    } else if (!nested) {
      to.out.writeNull();
    }
    if (nested) {
      to.out.writeEndArray();
    }
  }

  @Override
  public Object read(JsonNode node, From from) {
    if (!nested) {
      return node == Null.NULL ? type.defaultValue() : type.of(value.read(node, from));
    }
    if (!(node instanceof Items(List<JsonNode> items)) || items.size() > 1) {
      throw JsonMisfit.of(node, "an array of at most one value");
    }
    return items.isEmpty()
        ? type.defaultValue()
        : type.of(ValueToJsonConverters.read(value, items.getFirst(), "[0]", from));
  }
}
