package dev.talma.workflow.internal.decide;

import dev.talma.workflow.internal.model.Call;
import java.time.Instant;
import java.util.Optional;

/// What is true outside of a [WorkflowMachine] at the time of an event.
///
/// @param isDraining whether the system closes, so that no step may begin
/// @param beginsWithStep whether the commit of a start may say that the first step has begun
/// @param runningStep the step that the function runs now
public record MachineEnvironment(
    Instant now, boolean isDraining, boolean beginsWithStep, Optional<Call> runningStep) {}
