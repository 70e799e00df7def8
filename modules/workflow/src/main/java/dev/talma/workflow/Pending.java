package dev.talma.workflow;

import java.time.Instant;
import java.util.Optional;

/// A call that has waited, and has no result yet. It stands in the state, so that endless attempts
/// do not let the journal grow.
///
/// @param key the key of the call
/// @param until the deadline, or the time of the next attempt
/// @param attempts how many attempts have failed
/// @param failure the exception of the last attempt
record Pending(
    Call call, String key, Optional<Instant> until, int attempts, Optional<Failure> failure) {

  static Pending of(Call call, String key, Optional<Instant> until) {
    return new Pending(call, key, until, 0, Optional.empty());
  }

  Pending failed(Failure why, int failedAttempts, Instant next) {
    return new Pending(call, key, Optional.of(next), failedAttempts, Optional.of(why));
  }

  boolean isDue(Instant now) {
    return until.filter(time -> !time.isAfter(now)).isPresent();
  }

  /// @param needsHelp whether the call has no attempts left, and must not fail
  WorkflowStatus status(boolean needsHelp) {
    if (needsHelp) {
      String detail = "the " + call + " keeps failing: " + failure.orElseThrow();
      return new WorkflowStatus(WorkflowStatus.Phase.STUCK, detail, until);
    }
    String detail =
        failure
            .map(why -> "the next attempt of the " + call + ", after " + why)
            .orElseGet(() -> "the " + call);
    return new WorkflowStatus(WorkflowStatus.Phase.WAITING, detail, until);
  }
}
