/// Reads and checks stored data for a [dev.talma.store.Rehearsal]. Begin at `RehearsalChecks`.
@NullMarked
package dev.talma.store.internal.rehearsal;

import org.jspecify.annotations.NullMarked;
