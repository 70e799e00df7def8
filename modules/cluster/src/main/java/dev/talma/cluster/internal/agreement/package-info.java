/// Lets all nodes of a cluster follow the same numbered list of members, the *view*. A majority of
/// the voters decides each view. The voters also renew the *lease* of each member: a member may run
/// named actors only while its lease is valid, and is removed only after its lease has ended.
///
/// The classes only decide: they use no clock, no threads and no I/O. So a test can run a whole
/// cluster in one thread, with a simulated network and simulated time.
@NullMarked
package dev.talma.cluster.internal.agreement;

import org.jspecify.annotations.NullMarked;
