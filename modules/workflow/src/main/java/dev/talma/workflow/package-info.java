/// Workflows: blocking functions that survive crashes.
///
/// - [dev.talma.workflow.WorkflowType] declares a function, and finds its workflows.
/// - [dev.talma.workflow.Workflow] has the calls of the function: steps, waits and undos.
/// - [dev.talma.workflow.WorkflowHandle] starts, observes and cancels one workflow.
///
/// Inside, each workflow is a durable actor, the `Keeper`. It owns the journal, and runs no code of
/// the function, so it answers while a step is slow. A second actor, the `Runner`, runs the
/// function: `Replay` gives it the stored results, and `Attempts` runs the steps that have none.
/// The two actors share a `Run`. `LocalRuns` has the runs and the queue of one system. The package
/// uses only the public API of the core.
@NullMarked
package dev.talma.workflow;

import org.jspecify.annotations.NullMarked;
