package dev.talma.otp;

import dev.talma.ExitReason;

/// When a supervisor restarts a child that has ended.
public enum RestartType {
  /// The child is always restarted.
  PERMANENT,

  /// The child is restarted after a crash or a kill, but not if it ended with the reason `normal`
  /// or `shutdown`.
  TRANSIENT,

  /// The child is never restarted, not even together with its siblings. When the child has ended,
  /// the supervisor forgets the child.
  TEMPORARY;

  boolean restartsAfter(ExitReason reason) {
    return switch (this) {
      case PERMANENT -> true;
      case TRANSIENT -> !reason.isOrderly();
      case TEMPORARY -> false;
    };
  }
}
