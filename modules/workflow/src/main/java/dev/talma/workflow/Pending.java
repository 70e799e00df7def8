package dev.talma.workflow;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// A call that has waited, and has no result yet. It stands in the state, so that endless attempts
/// do not let the journal grow.
///
/// @param key the key of the call
/// @param until the deadline, or the time of the next attempt
/// @param attempts how many attempts have failed
/// @param failure the exception of the last attempt
/// @param refusals for an undo, how often an actor has refused each of its asks
record Pending(
    Call call,
    String key,
    Optional<Instant> until,
    int attempts,
    Optional<Failure> failure,
    Map<String, Integer> refusals) {

  static Pending of(Call call, String key, Optional<Instant> until) {
    return new Pending(call, key, until, 0, Optional.empty(), Map.of());
  }

  Pending failed(Failure why, int failedAttempts, Instant next) {
    return new Pending(call, key, Optional.of(next), failedAttempts, Optional.of(why), refusals);
  }

  Pending refused(String ask) {
    Map<String, Integer> more = new HashMap<>(refusals);
    more.merge(ask, 1, Integer::sum);
    return new Pending(call, key, until, attempts, failure, Map.copyOf(more));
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
