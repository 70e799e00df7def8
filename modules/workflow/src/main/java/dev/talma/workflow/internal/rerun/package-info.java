/// Calculates from a journal what a restart or a fork keeps, and which idempotency keys its steps get.
/// Begin at `Keys`. This package may use `model`; `RerunDecider` in `decide` applies the results.
///
/// Restarts and forks are frozen: fix their faults, and add no features.
@NullMarked
package dev.talma.workflow.internal.rerun;

import org.jspecify.annotations.NullMarked;
