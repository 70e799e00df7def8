/// Runs the code of the program: the workflow's function, its steps, and its undos (compensations).
///
/// | to follow | read |
/// |---|---|
/// | which undos run, and in which order | `UndoPlan`, which has the table of cases |
/// | the function, to its return or its exception | `Execution`, then `Rollback` |
/// | a step | `WorkflowFacade.perform`, then `CallRecorder.stored` and `AttemptExecutor` |
/// | a failure that the function catches | `FailedCallCompensator` |
/// | an undo that finds nothing | `AttemptExecutor.foundNothing` |
/// | a pivot (point of no return) | `WorkflowFacade.passPivot`, then `UndoRegistry` |
/// | a message outside of a step | `MessageGuard`, then `KeptCalls` |
/// | a cancellation | `CancellationScope` |
/// | parallel steps and children | `ParallelPromise`, `OpenPromises`, `PromiseCoordinator`, `StartWorkflowCalls` |
/// | the way of a result to the store | `RunContext`, then `Run` |
///
/// A *run* lasts until the workflow ends, or frees its thread for a long wait. Each *execution* of
/// the function begins at the top, and replays the journal. The *place* of a call is its number in
/// that execution, from 1. A call that has failed or was cancelled stores a *mark* instead of a
/// result.
///
/// A fork gets its keys from its `Origin`. The calls of `reruns` and `checks` go to the `LegacyReader`,
/// whose default methods answer them unless release 12 or earlier has left data.
@NullMarked
package dev.talma.workflow.internal.run;

import org.jspecify.annotations.NullMarked;
