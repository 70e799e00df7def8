package dev.talma.workflow;

import dev.talma.Backoff;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/// The attempts of a step. Failed attempts and the time of the next one are stored. An attempt that
/// a crash or a shutdown cuts off does not count.
///
/// @param attempts the maximum number of attempts, including the first one; at least 1
/// @param delays the waits between the attempts
/// @param timeout the longest time for one attempt; positive. Then its thread is interrupted, its
///   result is ignored, and the attempt has failed
public record Retry(int attempts, Backoff delays, Duration timeout) {
  private static final Retry STANDARD =
      new Retry(
          5, Backoff.between(Duration.ofSeconds(1), Duration.ofMinutes(1)), Duration.ofMinutes(5));

  /// Throws an exception if a value is out of range.
  public Retry {
    Objects.requireNonNull(delays, "delays");
    if (attempts < 1 || !timeout.isPositive()) {
      throw new IllegalArgumentException(
          "A Retry needs at least 1 attempt and a positive timeout, but has %d attempts and the timeout %s"
              .formatted(attempts, timeout));
    }
  }

  /// {@return the default: 5 attempts of at most 5 minutes, with delays that double from 1 s to 1
  /// minute}
  public static Retry standard() {
    return STANDARD;
  }

  /// {@return the default, with another number of attempts}
  ///
  /// @param attempts at least 1
  public static Retry upTo(int attempts) {
    return new Retry(attempts, STANDARD.delays, STANDARD.timeout);
  }

  /// {@return the default, without a limit for the attempts}
  public static Retry forever() {
    return upTo(Integer.MAX_VALUE);
  }

  /// {@return a copy that sets the waits between the attempts} In [#standard()], they double from 1
  /// s to 1 minute. A second call replaces the first.
  ///
  /// @param value the waits between the attempts
  public Retry withDelays(Backoff value) {
    return new Retry(attempts, value, timeout);
  }

  /// {@return a copy that sets how long one attempt may take} At the timeout, the thread is
  /// interrupted, and the attempt has failed. In [#standard()], the timeout is 5 minutes. A second
  /// call replaces the first.
  ///
  /// @param value a positive duration
  public Retry withTimeout(Duration value) {
    return new Retry(attempts, delays, value);
  }

  /// {@return the options of a step that waits for an operator after these attempts} The workflow
  /// is then [stuck][WorkflowStatus.Phase#STUCK], and nothing is undone. [WorkflowHandle#retry()]
  /// makes a further attempt. A [WorkflowFailedException] in the step, or a request that the asked
  /// actor fails, still fails the step at once.
  ///
  /// @param <T> the type of the step's result
  public <T> StepOptions<T> thenWaitForHelp() {
    return StepOptions.of(this, Optional.of(true));
  }

  /// {@return the options of a step that throws a [StepFailedException] after these attempts} This
  /// option overrides the defaults of [WorkflowType#withKeepTrying] and [Workflow#pivot].
  ///
  /// **The step's undo runs even if the function catches the exception,** before the next pivot or
  /// the return. For example, a charge loses its answer, and the `catch` looks the charge up, finds
  /// it paid, and ships the order. Talma then refunds that charge. So make the look-up inside the
  /// step, and let the step succeed if it finds the payment.
  ///
  /// @param <T> the type of the step's result
  public <T> StepOptions<T> thenFail() {
    return StepOptions.of(this, Optional.of(false));
  }
}
