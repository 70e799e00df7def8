package dev.talma.workflow.internal.model;

import dev.talma.workflow.Retry;
import dev.talma.workflow.Workflow;
import java.util.Optional;
import java.util.Set;

/// The content of `StepOptions`.
///
/// @param waitsForHelp empty if the type of the workflow decides
/// @param undoneBy empty if the program has not said which undos take the step back
/// @param <T> the type of the step's result
public record StepRules<T>(
    Retry retry,
    Optional<Workflow.Undo<T>> undo,
    Optional<Boolean> waitsForHelp,
    ServiceRules service,
    boolean isInterruptible,
    Optional<Set<String>> undoneBy) {

  /// {@return the rules of a call of Talma's own: a start or an undo}
  public static <T> StepRules<T> standard(ServiceRules service) {
    return new StepRules<>(
        Retry.standard(), Optional.empty(), Optional.empty(), service, false, Optional.empty());
  }

  public Optional<LimitUse> limit() {
    return service.limit();
  }
}
