/// The values that workflows store, send, and pass between their threads. Begin at
/// `ExecutionState`, `Progress` and `Entry`.
///
/// Stored data and other nodes know these classes by the names in their `@KnownAs`.
@NullMarked
package dev.talma.workflow.internal.model;

import org.jspecify.annotations.NullMarked;
