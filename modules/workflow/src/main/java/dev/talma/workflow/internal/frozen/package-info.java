/// What restarts, forks and workflows that are not strict change in the execution of a function.
/// Begin at `Frozen`. The package `run` knows this package only as its `NonStrictAndRerunHooks`.
///
/// An *earlier run* here is the workflow before its restart, or the origin of a fork. A *question* is
/// an undo without code, at which the workflow is stuck until an operator skips it.
///
/// These features are frozen: fix their faults, and add nothing.
@NullMarked
package dev.talma.workflow.internal.frozen;

import org.jspecify.annotations.NullMarked;
