package dev.talma.workflow.internal.model;

import dev.talma.codec.KnownAs;
import dev.talma.plumbing.Causes;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.StepRejectedException;
import dev.talma.workflow.WorkflowFailedException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// An exception as it is stored.
///
/// @param exception the name of its class
/// @param trace its stack trace; empty in data of format 2
/// @param isFinal whether the step was refused, so that its key could only repeat the refusal
@KnownAs("dev.talma.workflow.Failure")
public record Failure(String exception, String message, Optional<String> trace, boolean isFinal) {
  private static final int MOST_FRAMES = 25;
  private static final int MOST_CAUSES = 5;
  private static final int LONGEST = 2_000;

  // A short form has to leave room for the 500 other characters of a stored parallel step.
  private static final int MAX_SHORT_MESSAGE = 120;
  private static final int MAX_SHORT_CAUSE = 110;
  private static final String CAUSE = "\nCaused by: ";
  private static final String FRAME = "\n\tat ";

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
    return Causes.of(thrown)
        .limit(MOST_CAUSES)
        .map(each ->
            Stream.of(each.getStackTrace())
                .limit(MOST_FRAMES)
                .map(frame -> FRAME + frame)
                .collect(Collectors.joining("", cut(each.toString()), "")))
        .collect(Collectors.joining(CAUSE));
  }

  private static String cut(String text) {
    return text.length() > LONGEST ? text.substring(0, LONGEST) : text;
  }

  /// {@return this failure, with only its root cause in place of the trace}
  Failure withoutFrames() {
    return new Failure(exception, message, trace.flatMap(Failure::rootCause), isFinal);
  }

  Failure withShortMessage() {
    return new Failure(exception, abbreviate(message, MAX_SHORT_MESSAGE), trace, isFinal);
  }

  private static Optional<String> rootCause(String trace) {
    int begin = trace.lastIndexOf(CAUSE);
    if (begin < 0) {
      return Optional.empty();
    }
    int end = trace.indexOf(FRAME, begin);
    return Optional.of(
        abbreviate(trace.substring(begin, end < 0 ? trace.length() : end), MAX_SHORT_CAUSE));
  }

  /// Keeps both ends, because HTTP clients often put the reason behind a long URL.
  private static String abbreviate(String text, int max) {
    if (text.length() <= max) {
      return text;
    }
    int head = max * 2 / 3;
    int tail = text.length() - (max - head - 1);
    head -= Character.isLowSurrogate(text.charAt(head)) ? 1 : 0;
    tail += Character.isLowSurrogate(text.charAt(tail)) ? 1 : 0;
    return text.substring(0, head) + "…" + text.substring(tail);
  }

  /// {@return a shortened failure whose trace begins with the exception again}
  Failure withFirstLine() {
    return new Failure(
        exception, message, trace.map(it -> it.startsWith(CAUSE) ? this + it : it), isFinal);
  }

  boolean hasFrames() {
    return trace.filter(it -> it.contains(FRAME)).isPresent();
  }

  /// Whether the last attempt has had no effect. Such a failure is final only if no earlier attempt
  /// can have begun.
  public boolean isRejection() {
    return exception.equals(StepRejectedException.class.getName());
  }

  /// Whether the exception is one of Talma's classes that end the attempts of a call.
  boolean endsAttempts() {
    return exception.equals(WorkflowFailedException.class.getName())
        || exception.equals(StepFailedException.class.getName())
        || isRejection();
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
