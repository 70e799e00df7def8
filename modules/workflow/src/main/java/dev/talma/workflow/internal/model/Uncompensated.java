package dev.talma.workflow.internal.model;

import java.util.Optional;
import java.util.stream.Stream;

/// The side effects that an ending workflow may leave, in words for an operator. Both texts are
/// usually empty.
///
/// @param failedSteps names the failed steps whose `undoneBy` has not run
/// @param beforePivot names the steps whose undos a pivot has dropped, if the uncaught failure of a
///   step ends the workflow
public record Uncompensated(String failedSteps, String beforePivot) {
  public static final Uncompensated NONE = new Uncompensated("", "");

  public Optional<String> note() {
    return Stream.of(failedSteps, beforePivot)
        .filter(it -> !it.isEmpty())
        .reduce((first, second) -> first + "; " + second);
  }
}
