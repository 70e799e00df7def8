/// Decides when the units of work of an actor are stored, and when their outputs are sent; not
/// exported.
///
/// [CommitStateMachine] turns each [CommitMachineEvent] into [CommitMachineCommand]s. This package
/// has no lock, clock, thread or store.
@NullMarked
package dev.talma.internal.durable.commit;

import org.jspecify.annotations.NullMarked;
