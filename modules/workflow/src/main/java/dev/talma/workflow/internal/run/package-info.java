/// Runs the code of the program. A `Runner` executes the function with a `Flow`: `Replay` gives it
/// the stored results, and `Attempts` runs the steps that have none. A `Run` passes the results to
/// the workflow's actor.
@NullMarked
package dev.talma.workflow.internal.run;

import org.jspecify.annotations.NullMarked;
