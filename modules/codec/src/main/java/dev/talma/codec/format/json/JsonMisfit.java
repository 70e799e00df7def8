package dev.talma.codec.format.json;

import org.jspecify.annotations.Nullable;

/// Thrown if JSON does not describe a value of the expected type. Each outer converter catches this
/// exception, adds the name of its field or the index of its element, and throws the exception
/// again.
final class JsonMisfit extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private String place = "";
  private @Nullable String forCaller;

  /// @param problem what is wrong, and what to do; this text follows the place in the error message
  JsonMisfit(String problem) {
    this(problem, null);
  }

  JsonMisfit(String problem, @Nullable Throwable cause) {
    super(problem, cause, false, cause != null);
  }

  /// {@return the exception for a JSON node of the wrong kind, such as a number in place of an
  /// array}
  ///
  /// @param needed the expected kind of node, such as "an array"
  static JsonMisfit of(JsonNode node, String needed) {
    return new JsonMisfit(
            "there is "
                + node.words()
                + " where "
                + needed
                + " belongs. Correct the text, or give the field its former type again")
        .orForCaller("the value has to be " + needed);
  }

  /// {@return this exception, with another text for JSON that an operator or another program has written}
  /// Such a caller has to correct the JSON, and cannot change the classes.
  JsonMisfit orForCaller(String problem) {
    forCaller = problem;
    return this;
  }

  /// {@return this exception, or one with the text of [#orForCaller]}
  JsonMisfit toCaller() {
    return forCaller == null ? this : new JsonMisfit(forCaller, getCause()).in(place);
  }

  /// {@return this exception, with the name of an outer field or element added to its place}
  ///
  /// @param outer the field or element that contains the present place, such as `.price` or `[3]`
  JsonMisfit in(String outer) {
    place = outer + place;
    return this;
  }

  /// {@return the place of the wrong JSON node, such as `.items[3].price`; empty if the whole JSON
  /// is wrong}
  String place() {
    return place;
  }
}
