/// Delivers each stored message once, and in the order of its sender; not exported.
///
/// 1. The [OutputBuffer] adds an [OutboxEntry] to the sender's unit of work, which is stored with
///    its state.
/// 2. The entry joins the [OutboxChannel] to its receiver. The [Outbox] sends it at once, with the
///    number of the entry before it.
/// 3. The receiver's [Deduplicator] admits the message if it is new, and if the message before it
///    has not failed. So many messages can be on their way, and none overtakes a failed one.
/// 4. The receiver stores the id of the message with its own state, and then confirms the message.
///    The sender deletes it.
/// 5. After any other answer, a [RetryDecision] says whether the message comes again or is parked.
///
/// A sender keeps only a part of a large backlog in memory: [OutboxChannels] decides which.
@NullMarked
package dev.talma.internal.durable.delivery;

import org.jspecify.annotations.NullMarked;
