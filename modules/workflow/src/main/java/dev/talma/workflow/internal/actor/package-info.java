/// The durable actor of a workflow, which runs the actions of its decisions, and what a system keeps
/// for a workflow type.
@NullMarked
package dev.talma.workflow.internal.actor;

import org.jspecify.annotations.NullMarked;
