/// The decisions of a workflow's actor, without clock, context or thread. `WorkflowMachine` takes an
/// `MachineEvent`, and returns `MachineAction`s. The comments name the laws of workflows where a decision keeps one.
/// This package may use `model` and `rerun`.
@NullMarked
package dev.talma.workflow.internal.decide;

import org.jspecify.annotations.NullMarked;
