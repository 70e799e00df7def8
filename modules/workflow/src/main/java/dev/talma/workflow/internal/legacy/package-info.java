/// Reads what release 12 and earlier have stored of a workflow, so that it continues: its restarts and
/// forks, and the questions to an operator that these releases have asked or promised. Begin at
/// `LineageReader`. The package `run` knows this package only as its `LegacyReader`.
///
/// An *earlier run* here is the workflow before its restart, or the origin of a fork. A *question* is
/// an undo without code, at which the workflow is stuck until an operator skips it.
///
/// This package serves stored data. Fix its faults, and add nothing.
@NullMarked
package dev.talma.workflow.internal.legacy;

import org.jspecify.annotations.NullMarked;
