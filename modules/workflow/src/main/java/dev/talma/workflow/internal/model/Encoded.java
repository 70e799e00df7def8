package dev.talma.workflow.internal.model;

import dev.talma.codec.KnownAs;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A value as JSON, or the mark of a call that has no value.
///
/// @param type the name of the value's type, or a mark; without spaces
@KnownAs("dev.talma.workflow.Encoded")
public record Encoded(String type, String json) {
  public static final Encoded NOTHING = new Encoded("-", "null");
  public static final Encoded TIMED_OUT = new Encoded("!timeout", "null");
  public static final Encoded CANCELLED = new Encoded("!cancelled", "null");

  /// The cancellation of a step with an undo, before its first attempt.
  public static final Encoded CANCELLED_BEFORE = new Encoded(CANCELLED.type, "false");

  /// The cancellation of a step that may have begun. It counts no attempt that a crash has cut off.
  public static final Encoded CANCELLED_AFTER = new Encoded(CANCELLED.type, "true");

  /// The value of the start of a child. Data of format 3 have [#NOTHING], as for any start.
  public static final Encoded CHILD = new Encoded(NOTHING.type, "true");

  /// The value of the start of a child that continues if its parent fails or is cancelled.
  public static final Encoded DETACHED_CHILD = new Encoded(NOTHING.type, "false");

  /// The value of [Entry#STRICT].
  public static final Encoded STRICT = new Encoded("!strict", "null");

  // The marks of notes: see [Entry#note].
  public static final Encoded PIVOT = new Encoded("!pivot", "null");
  public static final Encoded CLOSED = new Encoded("!closed", "null");
  public static final Encoded OVERDUE = new Encoded("!overdue", "null");

  /// The function has returned, and parallel steps are open.
  public static final Encoded RETURNED = new Encoded("!returned", "null");

  /// A child has passed its pivot, and so has refused a cancellation. The name is that child.
  public static final Encoded TOO_LATE = new Encoded("!late", "null");

  // The [Remains] of a child. Each follows the entry of its end, under the same name.
  public static final Encoded CHILD_PIVOT = new Encoded("!child-pivot", "null");
  public static final Encoded CHILD_UNDOS = new Encoded("!child-undos", "null");
  public static final Encoded CHILD_DOUBT = new Encoded("!child-doubt", "null");
  public static final Encoded CHILD_OTHER_TIME = new Encoded("!child-other-time", "null");
  public static final Encoded CHILD_ABANDONED = new Encoded("!child-abandoned", "null");
  public static final String CHILD_RUNNING = "!child-running";

  /// An operator has dropped a message, whose id stays known. The name is that of its entry.
  public static final Encoded DROPPED = new Encoded("!dropped", "null");

  /// The mark of the reply to a call that the function has made outside of a step. The JSON is the reply.
  public static final String REPLIED = "!replied";

  /// The mark of the exception of such a call. The JSON has its class, fields and causes.
  public static final String THREW = "!threw";

  /// A loop over `flow.inOrder` has begun in the order of its names. The name identifies the loop.
  public static final Encoded SORTED = new Encoded("!sorted", "null");

  /// The mark of a [Failure].
  public static final String FAILED = "!failed";

  /// The mark of the [Failure] of a rejected step, or of an ask with an undo, that has had no effect.
  public static final String REFUSED = "!refused";

  /// The mark of an undo that an operator has skipped. The JSON is the id of that request.
  public static final String SKIPPED = "!skipped";

  /// {@return a number or a boolean that only Talma reads}
  public static Encoded plain(Object value) {
    return new Encoded(NOTHING.type, value.toString());
  }

  /// Whether a call has this mark instead of a result.
  public boolean isMark() {
    return type.startsWith("!");
  }

  /// Whether this mark only says more about the end of a child.
  public boolean isRemainsOfChild() {
    return type.startsWith("!child-");
  }

  /// Whether this is the outcome of a call that the function has made outside of a step.
  public boolean isKeptOutcome() {
    return type.equals(REPLIED) || type.equals(THREW);
  }

  public boolean isFailure() {
    return type.equals(FAILED) || type.equals(REFUSED);
  }

  /// Whether a step with this outcome needs its undo.
  public boolean mayHaveHadEffect() {
    return !equals(CANCELLED_BEFORE) && !type.equals(REFUSED);
  }

  /// Whether a step has begun, and has left neither a result nor a proof that it has done nothing.
  public boolean isInDoubt() {
    return type.equals(FAILED) || equals(CANCELLED_AFTER);
  }

  public boolean is(Encoded mark) {
    return type.equals(mark.type);
  }

  /// Whether a function of SQL has written this value.
  public boolean isFromSql() {
    return json.startsWith(" ");
  }

  /// {@return the numbers of the calls in the value of [Call#FAILED_CALLS]}
  public Set<Integer> places() {
    return Stream.of(json.split("\\D+", -1))
        .filter(it -> !it.isEmpty())
        .map(Integer::valueOf)
        .collect(Collectors.toSet());
  }
}
