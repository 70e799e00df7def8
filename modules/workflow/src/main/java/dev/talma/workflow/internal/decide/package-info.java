/// The decisions of a workflow's actor, without clock, context or thread. `WorkflowMachine` takes an
/// `Event`, and returns `Action`s. The comments name the laws of workflows where a decision keeps one.
@NullMarked
package dev.talma.workflow.internal.decide;

import org.jspecify.annotations.NullMarked;
