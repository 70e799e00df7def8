package dev.talma.cli;

import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;

/// Writes [ResultFields] as one line of JSON. The line has only ASCII, so it is safe for a
/// terminal.
final class JsonOutput {
  private static final JsonFactory JSON =
      JsonFactory.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

  private JsonOutput() {}

  static String of(Object value) {
    StringWriter text = new StringWriter();
    try (JsonGenerator out = JSON.createGenerator(ObjectWriteContext.empty(), text)) {
      write(value, out);
    }
    return text.toString();
  }

  private static void write(Object value, JsonGenerator out) {
    switch (value) {
      case ResultFields fields -> {
        out.writeStartObject();
        fields.values().forEach((name, each) -> write(each, out.writeName(name)));
        out.writeEndObject();
      }
      case List<?> list -> {
        out.writeStartArray();
        list.forEach(each -> write(each, out));
        out.writeEndArray();
      }
      case Optional<?> maybe -> maybe.ifPresentOrElse(it -> write(it, out), out::writeNull);
      case ResultFields.Json json -> out.writeRawValue(escaped(json.text()));
      case ResultFields.Shown shown -> write(shown.json(), out);
      case ResultFields.Lines lines -> out.writeString(lines.text());
      case ResultFields.Blocks blocks -> write(blocks.all(), out);
      case Number number -> out.writeNumber(number.toString());
      case Boolean flag -> out.writeBoolean(flag);
      default -> out.writeString(value.toString());
    }
  }

  /// A row that was cut off, or changed by hand, becomes a text.
  private static String escaped(String json) {
    StringWriter text = new StringWriter();
    try (JsonParser in = JSON.createParser(ObjectReadContext.empty(), json);
        JsonGenerator out = JSON.createGenerator(ObjectWriteContext.empty(), text)) {
      while (in.nextToken() != null) {
        out.copyCurrentEventExact(in);
      }
    } catch (JacksonException _) {
      return of(json);
    }
    return json.isBlank() ? of(json) : text.toString();
  }
}
