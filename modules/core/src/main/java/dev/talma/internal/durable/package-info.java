/// Stores the work of durable actors; not exported.
///
/// The runtime begins at [DurableActor] for an actor, and at [DurableSystem] for a system. These
/// classes connect six packages, each of which uses only those before it:
///
/// | package | job |
/// |---|---|
/// | `commit` | decides when units of work are stored, and when their outputs are sent |
/// | `io` | runs these decisions, and calls the store |
/// | `admission` | decides how much stored work runs, when it is retried, and finds poison messages |
/// | `delivery` | sends stored messages, and recognizes repeated ones |
/// | `actor` | collects the changes of a unit of work |
/// | `jobs` | starts due actors, fills indexes, and deletes old data |
///
/// ## Rules
///
/// - Stored work is deleted only by a change that also stores its effect, confirms it, or parks it.
/// - The store is the truth. An actor whose change is rejected forgets its memory, and loads again.
/// - Only the owner of an actor's state writes the failures of that actor, so they are fenced, too.
@NullMarked
package dev.talma.internal.durable;

import org.jspecify.annotations.NullMarked;
