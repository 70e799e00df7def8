package dev.talma.workflow.inspect;

import java.util.HashMap;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/// Reads JSON whose end may be cut off.
final class JsonValues {
  private static final JsonFactory JSON = new JsonFactory();

  private JsonValues() {}

  /// {@return the texts, numbers and booleans in a JSON text, by their paths}
  static Map<String, String> of(String json) {
    Map<String, String> values = new HashMap<>();
    try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), json)) {
      for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
        if (token.isScalarValue() && token != JsonToken.VALUE_NULL) {
          values.put(parser.streamReadContext().pathAsPointer().toString(), parser.getString());
        }
      }
    } catch (JacksonException _) {
      // a list has only the beginning of a long state
    }
    return values;
  }
}
