package dev.talma.codec.format;

import tools.jackson.core.JsonGenerator;

/// Writes and reads the values of one type as JSON.
interface JsonConverter {

  /// Writes a value.
  ///
  /// @throws UnwritableException if the value contains something that cannot be written as JSON
  void write(Object value, To to);

  /// {@return the value that a JSON node describes}
  ///
  /// @throws JsonMisfit if the node does not describe a value of this type
  Object read(JsonNode node, From from);

  /// Contains the JSON output, and the present depth of nested values.
  final class To {
    final JsonGenerator out;
    private int depth;

    To(JsonGenerator out) {
      this.out = out;
    }

    void enter(String what) {
      if (++depth > Writing.DEPTH) {
        throw Writing.tooDeep(what);
      }
    }

    void leave() {
      depth--;
    }
  }

  /// Contains the present depth of nested values while JSON is read.
  final class From {
    private int depth;

    void enter() {
      if (++depth > Writing.DEPTH) {
        throw new JsonMisfit("the value is nested more than " + Writing.DEPTH + " deep");
      }
    }

    void leave() {
      depth--;
    }
  }
}
