package dev.talma.workflow;

/// The cancellations of a workflow. A caller and the deadline each cancel it once, so a function
/// that has caught one cancellation still gets the other.
///
/// @param byCaller the caller's cancellation is due until the function has got so many; 0 if there
///   is none
/// @param byDeadline as `byCaller`, for the deadline
/// @param isForced whether the workflow was cancelled while it was stuck at its present place. The
///   function cannot escape that cancellation by having caught an earlier one
record Cancels(int byCaller, int byDeadline, boolean isForced) {
  static final Cancels NONE = new Cancels(0, 0, false);

  boolean isCancelled() {
    return byCaller > 0 || isOverdue();
  }

  boolean isOverdue() {
    return byDeadline > 0;
  }

  /// Whether the function has to get a cancellation. After its return, the deadline undoes nothing.
  ///
  /// @param got how many cancellations the function has got
  boolean isDue(int got, boolean hasReturned) {
    return hasReturned
        ? got < byCaller || (isForced && byCaller > 0)
        : got < Math.max(byCaller, byDeadline) || isForced;
  }

  /// {@return these cancellations, and one of the deadline or of a caller, unless it is a repeat}
  Cancels and(boolean isDeadline, int got) {
    int next = Math.max(got, Math.max(byCaller, byDeadline)) + 1;
    return new Cancels(
        isDeadline || byCaller > 0 ? byCaller : next,
        !isDeadline || isOverdue() ? byDeadline : next,
        isForced);
  }

  Cancels forced(boolean value) {
    return new Cancels(byCaller, byDeadline, value);
  }

  boolean covers(Cancels other) {
    return byCaller >= other.byCaller
        && byDeadline >= other.byDeadline
        && (isForced || !other.isForced);
  }
}
