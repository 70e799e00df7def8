package dev.talma.cli;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/// A value in the JSON of the observer. A missing field is like `null`, and has no fields or elements.
record JsonInput(@Nullable Object value) {
  private static final JsonInput MISSING = new JsonInput(null);

  static JsonInput parse(String json) {
    try (JsonParser in = new JsonFactory().createParser(ObjectReadContext.empty(), json)) {
      return read(in, in.nextToken());
    }
  }

  private static JsonInput read(JsonParser in, JsonToken first) {
    if (first == JsonToken.START_OBJECT) {
      Map<String, JsonInput> fields = new LinkedHashMap<>();
      for (String name = in.nextName(); name != null; name = in.nextName()) {
        fields.put(name, read(in, in.nextToken()));
      }
      return new JsonInput(new Fields(fields));
    }
    if (first == JsonToken.START_ARRAY) {
      List<JsonInput> elements = new ArrayList<>();
      for (JsonToken next = in.nextToken(); next != JsonToken.END_ARRAY; next = in.nextToken()) {
        elements.add(read(in, next));
      }
      return new JsonInput(new Elements(elements));
    }
    return first == JsonToken.VALUE_NULL ? MISSING : new JsonInput(in.getString());
  }

  private record Fields(Map<String, JsonInput> all) {}

  private record Elements(List<JsonInput> all) {}

  boolean isMissing() {
    return value == null;
  }

  Map<String, JsonInput> fields() {
    return value instanceof Fields(var all) ? all : Map.of();
  }

  JsonInput get(String field) {
    return fields().getOrDefault(field, MISSING);
  }

  List<JsonInput> elements() {
    return value instanceof Elements(var all) ? all : List.of();
  }

  String text(String field) {
    return get(field).value instanceof String text ? text : "";
  }

  /// {@return the number in a field that is always there}
  double number(String field) {
    return Double.parseDouble(text(field));
  }

  Optional<Double> numberIfAny(String field) {
    return get(field).isMissing() ? Optional.empty() : Optional.of(number(field));
  }
}
