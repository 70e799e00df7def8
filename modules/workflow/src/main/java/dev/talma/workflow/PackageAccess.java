package dev.talma.workflow;

import dev.talma.workflow.inspect.StepInterceptor;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Failure;
import dev.talma.workflow.internal.model.StepRules;
import dev.talma.workflow.internal.run.ApiAccess;
import dev.talma.workflow.internal.run.StepAttemptContext;
import dev.talma.workflow.internal.type.WorkflowDefinition;

/// Gives the engine the members of this package that are no API.
final class PackageAccess extends ApiAccess {
  @Override
  protected <I, R> WorkflowDefinition<I, R> definition(WorkflowType<I, R> type) {
    return type.definition();
  }

  @Override
  public <I, R> WorkflowType<I, R> withInterceptor(WorkflowType<I, R> type, StepInterceptor outer) {
    return type.withInterceptor(outer);
  }

  @Override
  protected <T> StepRules<T> rules(StepOptions<T> options) {
    return options.rules();
  }

  @Override
  protected Attempt attempt(StepAttemptContext attempt) {
    return new Attempt(attempt);
  }

  @Override
  protected StepFailedException failed(Call call, Failure why) {
    return new StepFailedException(call, why);
  }

  @Override
  protected WorkflowCancelledException cancelled(Call place) {
    return new WorkflowCancelledException(place);
  }

  @Override
  protected WorkflowStuckException stuck(Object workflow, String detail, Throwable cause) {
    return new WorkflowStuckException(workflow, detail, cause);
  }
}
