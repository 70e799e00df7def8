package dev.talma.workflow;

import dev.talma.durable.ValueType;
import dev.talma.workflow.internal.run.StepAttemptContext;
import java.util.Objects;
import java.util.Optional;

/// The attempt of a step that runs now. [Workflow#attempt()] returns it inside the step.
///
/// *Threading*: any thread, until the attempt ends.
public final class Attempt {
  private final StepAttemptContext attempt;

  Attempt(StepAttemptContext attempt) {
    this.attempt = attempt;
  }

  /// {@return the name of the workflow that makes this attempt} In a fork, this is the fork's own
  /// name, while [Workflow#name()] keeps the name of the origin.
  public String workflow() {
    return attempt.workflow().name();
  }

  /// {@return 1 for the first attempt} An attempt that a crash or a shutdown has cut off does not
  /// count.
  public int number() {
    return attempt.step().attempts() + 1;
  }

  /// {@return inside a [tied undo][StepOptions#withUndo], the idempotency key of the step that it
  /// reverses} The key is also known if the step's answer was lost. If an order has tried two
  /// cards, a refund by this key reverses only the charge of its own try.
  ///
  /// @throws IllegalStateException in a step, in a [Workflow#undo], and in the undo of a child, whose
  ///   steps have keys of their own
  public String stepKey() {
    return attempt.stepKey();
  }

  /// {@return the last checkpoint of this step, from any of its attempts; empty if there is none}
  ///
  /// @param type the class of the checkpoint
  /// @param <C> the type of the checkpoint
  public <C> Optional<C> checkpoint(Class<C> type) {
    return attempt.checkpoint(ValueType.of(type));
  }

  /// Replaces the checkpoint of this step, and waits until it is stored. The end of the step
  /// deletes it.
  ///
  /// @param type the class of the checkpoint
  /// @param value says how far the step has come
  /// @param <C> the type of the checkpoint
  /// @throws IllegalStateException if this attempt has ended, or Talma has interrupted it
  public <C> void checkpoint(Class<C> type, C value) {
    Objects.requireNonNull(value, "the checkpoint");
    attempt.checkpoint(ValueType.of(type), value);
  }
}
