/// Lets all nodes of a cluster follow the same numbered list of members, the *view*.
///
/// An *engine* keeps a `MembershipTable`: the view, and a row for each node. It is PostgreSQL, a
/// Raft group of some members, or memory. Each member renews its *lease* by writing its row. A
/// member may run named actors only while its lease is valid. The `ViewPlanner` reads the table,
/// and writes the next view. It removes a member only after the lease of this member has ended.
///
/// The classes only decide: they use no clock, no threads and no I/O. So a test can run a whole
/// cluster in one thread, with a simulated network and simulated time.
@NullMarked
package dev.talma.cluster.internal.agreement;

import org.jspecify.annotations.NullMarked;
