package dev.talma.workflow.internal.decide;

import dev.talma.workflow.internal.model.Failure;
import dev.talma.workflow.internal.model.Pending;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// Decides whether a key is too old for a further attempt. It has no effects.
///
/// @param life how long the other service keeps a key
/// @param timeout the time limit of an attempt, whose request has to arrive within that life
public record KeyLife(Duration life, Duration timeout) {
  /// The stored failure of a call whose key is too old.
  private static final class ExpiredException extends Exception {
    private static final long serialVersionUID = 1L;

    ExpiredException(String message) {
      super(message);
    }
  }

  /// Whether a call has stopped because of its key.
  public static boolean hasStopped(Pending call) {
    return call.failure()
        .filter(it -> it.exception().equals(ExpiredException.class.getName()))
        .isPresent();
  }

  /// {@return the call that waits for help; empty if it may make an attempt} The retry of an
  /// operator who has been told allows one attempt, unless an earlier run has had a result.
  public Optional<Pending> stop(Pending call, Instant firstUse, boolean hasSucceeded, Instant now) {
    Duration margin = Collections.min(List.of(timeout, life.dividedBy(10)));
    if (hasStopped(call)) {
      return Optional.of(call.with(Optional.empty()))
          .filter(_ -> hasSucceeded || call.waitsForHelp());
    }
    if (now.isBefore(firstUse.plus(life).minus(margin))) {
      return Optional.empty();
    }
    String advice =
        "Its key %s is from %s, and lives for %s. Another attempt could have a second effect. %s%s"
            .formatted(
                call.key(),
                firstUse,
                life,
                hasSucceeded
                    ? "An earlier run has had the first. Cancel or abandon the workflow"
                    : "Retry only if the first has had none",
                call.failure().map(it -> ". It has failed with " + it).orElse(""));
    return Optional.of(
        call.failed(Failure.of(new ExpiredException(advice)), call.attempts(), Optional.empty()));
  }
}
