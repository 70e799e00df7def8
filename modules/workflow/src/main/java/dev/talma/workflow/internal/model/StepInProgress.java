package dev.talma.workflow.internal.model;

import dev.talma.durable.ActorId;
import java.time.Instant;

/// A step of this node whose code runs, or whose attempts keep failing.
///
/// @param step the call before its next or present attempt
/// @param since when the present attempt began, or when the last one failed
/// @param runner the path of the actor that runs the attempt; the empty text between attempts
public record StepInProgress(ActorId workflow, Pending step, Instant since, String runner) {}
