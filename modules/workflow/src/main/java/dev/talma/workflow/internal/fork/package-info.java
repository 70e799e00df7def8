/// Calculates from a journal how far a fork can go back, what it keeps, and which idempotency keys its
/// steps get. Begin at `ForkPlan`. This package may use `model`; `ForkDecider` in `decide` applies the
/// results, and `StoredOrigin` reads them for the runs of the fork.
@NullMarked
package dev.talma.workflow.internal.fork;

import org.jspecify.annotations.NullMarked;
