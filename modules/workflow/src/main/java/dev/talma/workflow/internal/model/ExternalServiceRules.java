package dev.talma.workflow.internal.model;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/// What the other service asks of the attempts of a step and of its tied undo. See `StepOptions`.
public record ExternalServiceRules(
    Optional<LimitUse> limit,
    Optional<Duration> keyLife,
    Function<? super Exception, Optional<Duration>> retryAfter,
    Optional<Duration> undoTimeout) {
  public static final ExternalServiceRules NONE =
      new ExternalServiceRules(
          Optional.empty(), Optional.empty(), _ -> Optional.empty(), Optional.empty());

  public ExternalServiceRules withLimit(Optional<LimitUse> value) {
    return new ExternalServiceRules(value, keyLife, retryAfter, undoTimeout);
  }
}
