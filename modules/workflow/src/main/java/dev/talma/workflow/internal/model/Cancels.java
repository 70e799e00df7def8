package dev.talma.workflow.internal.model;

import dev.talma.codec.KnownAs;

/// The cancellations of a workflow. A caller and the deadline each cancel it once, so a function
/// that has caught one cancellation still gets the other.
///
/// @param byCaller the caller's cancellation is due until the function has got so many; 0 if there
///   is none
/// @param byDeadline as `byCaller`, for the deadline
/// @param isForced whether the workflow was cancelled while it was stuck at its present place. The
///   function cannot escape that cancellation by having caught an earlier one
@KnownAs("dev.talma.workflow.Cancels")
public record Cancels(int byCaller, int byDeadline, boolean isForced) {
  public static final Cancels NONE = new Cancels(0, 0, false);

  public boolean isCancelled() {
    return byCaller > 0 || isOverdue();
  }

  public boolean isOverdue() {
    return byDeadline > 0;
  }

  /// Whether the function has to get a cancellation. After its return, the deadline undoes nothing.
  ///
  /// @param got how many cancellations the function has got
  public boolean isDue(int got, boolean hasReturned) {
    return hasReturned
        ? got < byCaller || (isForced && byCaller > 0)
        : got < Math.max(byCaller, byDeadline) || isForced;
  }

  /// {@return these cancellations, and one of the deadline or of a caller, unless it is a repeat}
  public Cancels and(boolean isDeadline, int got) {
    int next = Math.max(got, Math.max(byCaller, byDeadline)) + 1;
    return new Cancels(
        isDeadline || byCaller > 0 ? byCaller : next,
        !isDeadline || isOverdue() ? byDeadline : next,
        isForced);
  }

  public Cancels forced(boolean value) {
    return new Cancels(byCaller, byDeadline, value);
  }

  public boolean covers(Cancels other) {
    return byCaller >= other.byCaller
        && byDeadline >= other.byDeadline
        && (isForced || !other.isForced);
  }
}
