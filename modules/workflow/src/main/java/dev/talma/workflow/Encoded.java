package dev.talma.workflow;

/// A value as JSON, or the mark of a call that has no value.
///
/// @param type the name of the value's type, or a mark; without spaces
record Encoded(String type, String json) {
  static final Encoded NOTHING = new Encoded("-", "null");
  static final Encoded TIMED_OUT = new Encoded("!timeout", "null");
  static final Encoded CANCELLED = new Encoded("!cancelled", "null");

  /// The mark of a [Failure].
  static final String FAILED = "!failed";

  boolean is(Encoded mark) {
    return type.equals(mark.type);
  }
}
