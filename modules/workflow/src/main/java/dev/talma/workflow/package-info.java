/// Workflows: blocking functions that resume after a crash. All types of this package are API for
/// programs. Begin with these three:
///
/// - [WorkflowType] declares a function, and finds its workflows.
/// - [Workflow] has the calls of the function: steps, waits and compensations.
/// - [WorkflowHandle] starts, observes and cancels one workflow.
///
/// | to | use |
/// |---|---|
/// | set the attempts, the timeout or the compensation of a step | [Retry], [StepOptions] |
/// | wait for parallel steps and child workflows | [Promise] |
/// | limit concurrency and rates | [Limit] |
/// | learn how far a workflow is, or how it has ended | [WorkflowStatus], [Outcome] |
/// | fail a workflow, or catch the failure of a step | [WorkflowFailedException], [StepFailedException] |
@NullMarked
package dev.talma.workflow;

import org.jspecify.annotations.NullMarked;
