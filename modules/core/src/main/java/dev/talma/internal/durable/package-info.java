/// Stores the work of durable actors; not exported.
///
/// The runtime calls [Durability] for an actor, [DurableSystem] for a system, and [Arrivals] for a
/// named actor that is not durable. This package calls the runtime only through [ActorHost],
/// [SystemHost], [Courier] and [Output].
///
/// ## The way of a stored message
///
/// 1. The sender's [Step] gets an [OutboxEntry]. [Commits] stores it with the sender's state.
/// 2. The entry joins the [Channel] to its receiver. The [Outbox] sends it at once, with the number
///    of the entry before it.
/// 3. The receiver's [Arrivals] admit the message if it is new, and if the message before it has
///    not failed. So many messages can be on their way, and none overtakes a failed one.
/// 4. The receiver stores the id of the message with its own state, and then confirms the message.
///    The sender deletes it.
/// 5. After any other answer, [Fate] decides whether the message comes again or is parked.
///
/// A reminder has the same [Fate]. Its actor keeps it, in [Reminders].
///
/// A sender keeps only a part of a large backlog in memory: [Channels] decides which.
///
/// ## The store
///
/// [StoreWriter] has the threads that call the store. [StoreQueue] forms their groups, and
/// [StoreCalls] splits a group that fails. [DueSearch] starts the actors that have work, and
/// [CleanUp] deletes old data.
///
/// ## Rules
///
/// - Stored work is deleted only by a change that also stores its effect, confirms it, or parks it.
/// - The store is the truth. An actor whose change is refused forgets its memory, and loads again.
/// - Only the owner of an actor's state writes the failures of that actor, so they are fenced, too.
@NullMarked
package dev.talma.internal.durable;

import org.jspecify.annotations.NullMarked;
