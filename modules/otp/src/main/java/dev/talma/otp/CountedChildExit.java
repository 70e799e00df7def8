package dev.talma.otp;

import dev.talma.ExitReason;
import dev.talma.plumbing.SafeToString;

/// The exit of a child that counts for the limit of its supervisor. It keeps only the class of an
/// exception, so that equal exits can be counted together.
///
/// @param child the id of the child
/// @param kind the class of the exception, or of the exit reason
/// @param isOnlyForPermanent whether the child has ended in order, and counts only because it is
///   [RestartType#PERMANENT]
record CountedChildExit(String child, Class<?> kind, boolean isOnlyForPermanent) {

  static CountedChildExit of(Child child, ExitReason reason) {
    return new CountedChildExit(
        child.spec.id(),
        reason instanceof ExitReason.Crashed(Throwable cause)
            ? cause.getClass()
            : reason.getClass(),
        reason.isOrderly()
            && child.spec.restart() == RestartType.PERMANENT
            // a supervisor that has given up ends in order, too, but should restart
            && child.spec.type() != ChildType.SUPERVISOR);
  }

  /// {@return a text such as `"session" as Normal`}
  @Override
  public String toString() {
    String name = kind.getSimpleName();
    return "\"" + SafeToString.of(child) + "\" as " + (name.isEmpty() ? kind.getName() : name);
  }
}
