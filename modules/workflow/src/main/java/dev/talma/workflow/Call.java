package dev.talma.workflow;

import dev.talma.spi.PlainText;

/// A place in a journal: a call of the function, or something that has arrived for it.
record Call(Kind kind, String name) {
  static final int LONGEST_NAME = 255;

  /// The names of the constants are stored.
  enum Kind {
    INPUT("input"),
    /// A delivered message. The name is its class and its id.
    MESSAGE("message"),
    /// The end of an awaited workflow, with the key of the wait as its name; or a
    /// [note][Entry#note].
    ENDED("end of a workflow"),
    STEP("step"),
    ASK("ask"),
    START("start of"),
    SLEEP("sleep"),
    RECEIVE("wait for the message"),
    AWAIT("wait for the workflow"),
    CHANGED("change"),
    ADD_UNDO("registration of the undo"),
    /// The function has thrown an exception that ends the workflow. The name is the phase.
    THROW("end as"),
    UNDO("undo"),
    /// The start of a parallel step. Its result arrives as `ENDED`, under its
    /// [label][Branch#label].
    ASYNC("parallel step"),
    /// A wait for promises. The value is the place of the promise that has ended it.
    JOIN("wait for"),
    /// The name is the label of a parallel step, or another workflow. The value says whether a
    /// running attempt is interrupted.
    CANCEL("cancellation of");

    private final String words;

    Kind(String words) {
      this.words = words;
    }

    /// Whether a text of the form `the step "charge"` names a call of this kind.
    boolean begins(String text) {
      return text.startsWith("the " + words + " \"");
    }

    boolean isOfFunction() {
      return this != INPUT && this != MESSAGE && this != ENDED;
    }
  }

  /// {@return the call with which the function ends its workflow in this phase}
  static Call ending(WorkflowStatus.Phase phase) {
    return new Call(Kind.THROW, phase.name());
  }

  /// {@return a name that the program has given}
  ///
  /// @param what the words for the name, such as `The name of a step`
  static String checked(String what, String name) {
    if (name.isEmpty() || name.length() > LONGEST_NAME) {
      throw new IllegalArgumentException(
          "%s has 1 to %d characters, and this one has %d"
              .formatted(what, LONGEST_NAME, name.length()));
    }
    return name;
  }

  @Override
  public String toString() {
    return kind.words + " \"" + PlainText.of(name) + "\"";
  }
}
