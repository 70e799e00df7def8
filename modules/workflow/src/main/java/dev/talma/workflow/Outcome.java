package dev.talma.workflow;

import java.util.Optional;

/// The end of a workflow, as its [starting actor][WorkflowType#start(dev.talma.Context, String,
/// Object, java.util.function.Function)] gets it.
///
/// @param name the name of the workflow
/// @param status how it has ended
/// @param result the result; empty unless the phase is [WorkflowStatus.Phase#DONE]
/// @param <R> the type of the result
public record Outcome<R>(String name, WorkflowStatus status, Optional<R> result) {}
