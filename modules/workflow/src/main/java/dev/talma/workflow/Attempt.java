package dev.talma.workflow;

import dev.talma.Done;
import dev.talma.durable.UnreadableStateException;
import dev.talma.durable.ValueType;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/// The attempt of a step that runs now. [Workflow#attempt()] returns it inside the step.
///
/// *Threading*: any thread, until the attempt ends.
public final class Attempt {
  static final ScopedValue<Attempt> CURRENT = ScopedValue.newInstance();

  private final WorkflowHandle<?, ?> workflow;
  private final Pending step;
  private final Link link;
  private final Object identity;

  Attempt(WorkflowHandle<?, ?> workflow, Pending step, Link link, Object identity) {
    this.workflow = workflow;
    this.step = step;
    this.link = link;
    this.identity = identity;
  }

  /// {@return the name of the workflow that makes this attempt} For a fork, it is not
  /// [Workflow#name()].
  public String workflow() {
    return workflow.name();
  }

  /// {@return 1 for the first attempt} An attempt that a crash or a move has cut off does not
  /// count.
  public int number() {
    return step.attempts() + 1;
  }

  /// {@return the last checkpoint of this step, from any of its attempts; empty if there is none}
  ///
  /// @param type the class of the checkpoint
  /// @param <C> the type of the checkpoint
  public <C> Optional<C> checkpoint(Class<C> type) {
    return workflow
        .ask(new Command.ShowValue(Optional.of(step.key())), "its checkpoint")
        .map(it -> converted(() -> workflow.codecs().read(ValueType.of(type), it)));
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
    store(
        Optional.of(step.key()),
        converted(() -> workflow.codecs().write(ValueType.of(type), value)));
  }

  boolean isOf(WorkflowHandle<?, ?> other) {
    return workflow.id().equals(other.id());
  }

  Call call() {
    return step.toCall();
  }

  /// Makes the workflow stuck at this step, even if its code catches the exception.
  ///
  /// {@return the exception}
  <E extends RuntimeException> E misuse(E cause) {
    if (link.run.runs(identity)) {
      Link.Unwind _ = link.fault(cause);
    }
    return cause;
  }

  /// A value that cannot be converted is a mistake of the program, and no failure of the step.
  <T> T converted(Supplier<T> conversion) {
    try {
      return conversion.get();
    } catch (IllegalArgumentException | UnreadableStateException refused) {
      throw misuse(refused);
    }
  }

  /// @param key empty for the progress of the workflow
  void store(Optional<String> key, Encoded value) {
    if (!link.run.runs(identity)) {
      throw new IllegalStateException(
          "This attempt of the %s of the workflow %s is over, and stores nothing more"
              .formatted(step.toCall(), workflow));
    }
    Done _ = workflow.ask(new Command.StoreValue(key, value), "a value of the " + step.toCall());
  }
}
