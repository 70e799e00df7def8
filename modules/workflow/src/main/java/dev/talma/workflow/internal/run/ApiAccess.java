package dev.talma.workflow.internal.run;

import dev.talma.workflow.Attempt;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.WorkflowCancelledException;
import dev.talma.workflow.WorkflowStuckException;
import dev.talma.workflow.WorkflowType;
import dev.talma.workflow.inspect.StepInterceptor;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Failure;
import dev.talma.workflow.internal.model.StepRules;
import dev.talma.workflow.internal.type.WorkflowDefinition;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// What the engine needs of the public types, and programs must not see. Java has no visibility
/// between "package" and "public", so [WorkflowType] installs an object of its own package.
public abstract class ApiAccess {
  private static volatile @Nullable ApiAccess installed;

  protected ApiAccess() {}

  public static void install(ApiAccess access) {
    installed = access;
  }

  /// No function runs without its type, so the object is there.
  public static ApiAccess get() {
    return Objects.requireNonNull(installed);
  }

  protected abstract <I, R> WorkflowDefinition<I, R> definition(WorkflowType<I, R> type);

  public abstract <I, R> WorkflowType<I, R> withInterceptor(
      WorkflowType<I, R> type, StepInterceptor outer);

  protected abstract <T> StepRules<T> rules(StepOptions<T> options);

  protected abstract Attempt attempt(StepAttemptContext attempt);

  protected abstract StepFailedException failed(Call call, Failure why);

  protected abstract WorkflowCancelledException cancelled(Call place);

  protected abstract WorkflowStuckException stuck(Object workflow, String detail, Throwable cause);
}
