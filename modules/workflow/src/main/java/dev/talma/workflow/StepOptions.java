package dev.talma.workflow;

import java.util.Objects;
import java.util.Optional;

/// The options of a step or an ask: its attempts, and the undo that is tied to it.
///
/// {@snippet :
/// String payment = flow.step("charge", String.class, key -> shop.post("/charge", key, order),
///     StepOptions.undo((key, _) -> shop.post("/refund", key, flow.name())));
/// }
///
/// The options are immutable.
///
/// @param <T> the type of the step's result
public final class StepOptions<T> {
  private final Retry retry;
  private final Optional<Workflow.Undo<T>> undo;

  private StepOptions(Retry retry, Optional<Workflow.Undo<T>> undo) {
    this.retry = retry;
    this.undo = undo;
  }

  /// {@return options with these attempts, and without an undo}
  ///
  /// @param retry the attempts, and their time limit
  /// @param <T> the type of the step's result
  public static <T> StepOptions<T> retry(Retry retry) {
    return new StepOptions<>(Objects.requireNonNull(retry, "retry"), Optional.empty());
  }

  /// {@return options with the [standard attempts][Retry#standard()], and with an undo}
  ///
  /// @param code see [#withUndo]
  /// @param <T> the type of the step's result
  public static <T> StepOptions<T> undo(Workflow.Undo<T> code) {
    return retry(Retry.standard()).withUndo(code);
  }

  /// {@return a copy with an undo} If the workflow fails or is cancelled, the undo runs as those of
  /// [Workflow#undo] do, but only if its step may have begun. It does not run for an ask that the
  /// actor has refused, or for a transaction that was not committed.
  ///
  /// @param code the code; its key differs from the key of the step
  /// @param <U> the type of the step's result
  public <U> StepOptions<U> withUndo(Workflow.Undo<U> code) {
    return new StepOptions<>(retry, Optional.of(Objects.requireNonNull(code, "code")));
  }

  Retry attempts() {
    return retry;
  }

  Optional<Workflow.Undo<T>> tiedUndo() {
    return undo;
  }
}
