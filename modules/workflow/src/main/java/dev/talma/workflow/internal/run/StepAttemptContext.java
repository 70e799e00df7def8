package dev.talma.workflow.internal.run;

import dev.talma.Done;
import dev.talma.durable.UnreadableStateException;
import dev.talma.durable.ValueType;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Command;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.Pending;
import dev.talma.workflow.internal.type.WorkflowRef;
import java.util.Optional;
import java.util.function.Supplier;

/// The content of an `Attempt`.
///
/// *Threading*: any thread, until the attempt ends.
public final class StepAttemptContext {
  static final ScopedValue<StepAttemptContext> CURRENT = ScopedValue.newInstance();

  private final WorkflowRef<?, ?> workflow;
  private final Pending step;
  private final RunContext context;
  private final Object identity;
  private final Optional<String> stepKey;

  StepAttemptContext(
      WorkflowRef<?, ?> workflow,
      Pending step,
      RunContext context,
      Object identity,
      Optional<String> stepKey) {
    this.stepKey = stepKey;
    this.workflow = workflow;
    this.step = step;
    this.context = context;
    this.identity = identity;
  }

  public WorkflowRef<?, ?> workflow() {
    return workflow;
  }

  public Pending step() {
    return step;
  }

  public String stepKey() {
    return stepKey.orElseThrow(() ->
        new IllegalStateException(
            "stepKey() works only in an undo that is tied to a step, and not in the %s. A step gets its key as its argument, and the undo of a child gets the child's result"
                .formatted(call())));
  }

  public <C> Optional<C> checkpoint(ValueType<C> type) {
    return workflow
        .ask(new Command.ShowValue(Optional.of(step.key())), "its checkpoint")
        .map(it -> converted(() -> workflow.codecs().read(type, it)));
  }

  public <C> void checkpoint(ValueType<C> type, C value) {
    store(Optional.of(step.key()), converted(() -> workflow.codecs().writeResult(type, value)));
  }

  boolean isOf(WorkflowRef<?, ?> other) {
    return workflow.id().equals(other.id());
  }

  Call call() {
    return step.toCall();
  }

  /// Makes the workflow stuck at this step, even if its code catches the exception.
  ///
  /// {@return the exception}
  <E extends RuntimeException> E misuse(E cause) {
    if (context.run.runs(identity)) {
      Unwind _ = context.fault(cause);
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
    if (!context.run.runs(identity)) {
      throw new IllegalStateException(
          "This attempt of the %s of the workflow %s is over, and stores nothing more"
              .formatted(step.toCall(), workflow));
    }
    context.run.uncommitted.leaves(RejectedOutcomes.idOf(step));
    Done _ = workflow.ask(new Command.StoreValue(key, value), "a value of the " + step.toCall());
    if (context.run.runs(identity)) {
      context.run.uncommitted.isStored();
    }
  }
}
