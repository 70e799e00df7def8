/// The engine of a cluster without a database: some members keep the table in memory, and replicate
/// it with MicroRaft. This package decides which members vote, and when a cluster is created.
///
/// As in `agreement`, the classes use no clock, no threads and no I/O. MicroRaft gets its time, its
/// tasks and its random numbers from the caller.
@NullMarked
package dev.talma.cluster.internal.raft;

import org.jspecify.annotations.NullMarked;
