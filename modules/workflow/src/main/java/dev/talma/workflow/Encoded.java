package dev.talma.workflow;

/// A value as JSON, or the mark of a call that has no value.
///
/// @param type the name of the value's type, or a mark; without spaces
record Encoded(String type, String json) {
  static final Encoded NOTHING = new Encoded("-", "null");
  static final Encoded TIMED_OUT = new Encoded("!timeout", "null");
  static final Encoded CANCELLED = new Encoded("!cancelled", "null");

  /// The cancellation of a step with an undo, before its first attempt.
  static final Encoded CANCELLED_BEFORE = new Encoded(CANCELLED.type, "false");

  /// The cancellation of a step that may have begun. It counts no attempt that a crash has cut off.
  static final Encoded CANCELLED_AFTER = new Encoded(CANCELLED.type, "true");

  /// The value of the start of a child. `a6cd283a` has stored [#NOTHING], as for any start.
  static final Encoded CHILD = new Encoded(NOTHING.type, "true");

  // The marks of notes: see [Entry#note].
  static final Encoded PIVOT = new Encoded("!pivot", "null");
  static final Encoded CLOSED = new Encoded("!closed", "null");
  static final Encoded OVERDUE = new Encoded("!overdue", "null");

  /// The function has returned, and parallel steps are open.
  static final Encoded RETURNED = new Encoded("!returned", "null");

  /// A child has passed its pivot, and so has refused a cancellation. The name is that child.
  static final Encoded TOO_LATE = new Encoded("!late", "null");

  /// The mark of a [Failure].
  static final String FAILED = "!failed";

  /// The mark of the [Failure] of an ask with an undo, if the request has had no effect.
  static final String REFUSED = "!refused";

  /// The mark of an undo that an operator has skipped. The JSON is the id of that request.
  static final String SKIPPED = "!skipped";

  /// {@return a number or a boolean that only Talma reads}
  static Encoded plain(Object value) {
    return new Encoded(NOTHING.type, value.toString());
  }

  /// Whether a call has this mark instead of a result.
  boolean isMark() {
    return type.startsWith("!");
  }

  boolean isFailure() {
    return type.equals(FAILED) || type.equals(REFUSED);
  }

  /// Whether a step with this outcome needs its undo.
  boolean mayHaveHadEffect() {
    return !equals(CANCELLED_BEFORE) && !type.equals(REFUSED);
  }

  boolean is(Encoded mark) {
    return type.equals(mark.type);
  }
}
