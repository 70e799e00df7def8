/// Workflows: blocking functions that survive crashes.
///
/// - [dev.talma.workflow.WorkflowType] declares a function, and finds its workflows.
/// - [dev.talma.workflow.Workflow] has the calls of the function: steps, waits and undos.
/// - [dev.talma.workflow.WorkflowHandle] starts, observes and cancels one workflow.
@NullMarked
package dev.talma.workflow;

import org.jspecify.annotations.NullMarked;
