package dev.talma.workflow.internal.model;

import dev.talma.codec.KnownAs;
import dev.talma.workflow.StepRejectedException;
import dev.talma.workflow.WorkflowFailedException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// An exception as it is stored.
///
/// @param exception the name of its class
/// @param trace its stack trace; empty if `95c412dd` has stored it
/// @param isFinal whether the step was refused, so that its key could only repeat the refusal
@KnownAs("dev.talma.workflow.Failure")
public record Failure(String exception, String message, Optional<String> trace, boolean isFinal) {
  private static final int MOST_FRAMES = 25;
  private static final int MOST_CAUSES = 5;
  private static final int LONGEST = 2_000;

  public Failure {
    message = cut(message);
  }

  public static Failure of(Throwable thrown) {
    return new Failure(
        thrown.getClass().getName(),
        Objects.requireNonNullElse(thrown.getMessage(), ""),
        Optional.of(traceOf(thrown)),
        false);
  }

  /// Each cause keeps its first frames, because the last cause often says most.
  private static String traceOf(Throwable thrown) {
    return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
        .limit(MOST_CAUSES)
        .map(
            each ->
                Stream.of(each.getStackTrace())
                    .limit(MOST_FRAMES)
                    .map(frame -> "\n\tat " + frame)
                    .collect(Collectors.joining("", cut(each.toString()), "")))
        .collect(Collectors.joining("\nCaused by: "));
  }

  private static String cut(String text) {
    return text.length() > LONGEST ? text.substring(0, LONGEST) : text;
  }

  /// Whether the last attempt has had no effect. Such a failure is final only if no earlier attempt
  /// can have begun.
  public boolean isRejection() {
    return exception.equals(StepRejectedException.class.getName());
  }

  public Failure asFinal() {
    return new Failure(exception, message, trace, true);
  }

  /// {@return a failure that needs no name of a class}
  public static Failure of(String message) {
    return new Failure(WorkflowFailedException.class.getName(), message, Optional.empty(), false);
  }

  @Override
  public String toString() {
    if (exception.equals(WorkflowFailedException.class.getName()) || isRejection()) {
      return message;
    }
    return message.isEmpty() ? exception : exception + ": " + message;
  }
}
