/// The decisions of a workflow's actor, without clock, context or thread. `WorkflowMachine` takes a
/// `MachineEvent`, and returns `MachineAction`s. This package may use `model` and `fork`.
///
/// A comment such as "law 6" names the law of workflows that a decision keeps.
/// docs/reference/workflows.md#what-a-phase-promises lists the seven laws.
@NullMarked
package dev.talma.workflow.internal.decide;

import org.jspecify.annotations.NullMarked;
