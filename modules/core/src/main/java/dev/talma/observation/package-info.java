/// For monitoring: the events, dead letters and counters of an actor system, and snapshots of its
/// actors.
@NullMarked
package dev.talma.observation;

import org.jspecify.annotations.NullMarked;
