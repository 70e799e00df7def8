package dev.talma.cli;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The named values of a result, in order. A value is a text, a number, a boolean, an instant, a
/// [Json], further fields, or an optional or a list of these.
record ResultFields(Map<String, Object> values) {

  /// A text that is JSON already, such as a stored state.
  record Json(String text) {}

  /// A text whose lines are printed one below the other, such as a stack trace.
  record Lines(String text) {}

  /// A value with another form for people than for JSON.
  record Shown(Object json, String text) {}

  /// A list whose texts are too long for a table.
  record Blocks(List<ResultFields> all) {}

  ResultFields() {
    this(new LinkedHashMap<>());
  }

  ResultFields and(String name, Object value) {
    values.put(name, value);
    return this;
  }

  ResultFields andIfPresent(String name, Optional<?> value) {
    return value.isPresent() ? and(name, value.get()) : this;
  }
}
