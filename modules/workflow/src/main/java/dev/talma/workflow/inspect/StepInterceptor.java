package dev.talma.workflow.inspect;

import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowType;
import dev.talma.workflow.internal.run.ApiAccess;
import java.util.concurrent.Callable;

/// Code around each attempt of a step, an ask, a start or an undo. The testkit uses it to crash workflows. It runs on the thread of the step.
public interface StepInterceptor {

  /// Runs one attempt.
  ///
  /// @param flow the workflow; only its name, id, system and attempt may be used
  /// @param step the name of the step
  /// @param key the idempotency key of the step
  /// @param attempt the code of the step
  /// @param <T> the type of the result
  /// @return the result of `attempt`
  /// @throws Exception counts as an exception of the step
  <T> T around(Workflow flow, String step, String key, Callable<T> attempt) throws Exception;

  /// {@return a copy of a type with this code around each attempt} It runs outside of the interceptors
  /// that the type has already.
  default <I, R> WorkflowType<I, R> addTo(WorkflowType<I, R> type) {
    return ApiAccess.get().withInterceptor(type, this);
  }
}
