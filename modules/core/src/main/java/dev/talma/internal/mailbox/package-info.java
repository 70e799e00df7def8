/// The queues between the senders of messages and an actor; not exported. The runtime uses [Inbox],
/// and [BoundedInbox] to wait for room. This package knows a message only as a [MailboxNode], and
/// never wakes an actor itself.
///
/// ## Design
///
/// The *receiver* is the thread that runs the actor. A mailbox has two parts: the inbox, to which
/// any thread adds entries, and the receiver's own list, which needs no synchronization. The
/// receiver moves entries from the inbox to its list. An entry is also the link of its list, so a
/// message needs only one object.
///
/// The inbox also knows whether the receiver sleeps or has ended. One atomic operation adds an
/// entry and reads this state, and [Inbox.Push] tells the sender what to do next. So exactly one
/// sender wakes a sleeping receiver, and a closed inbox accepts no entry.
///
/// | class | mechanism |
/// |---|---|
/// | [UnboundedInbox] | a lock-free stack, which the receiver takes as a whole |
/// | [BoundedInbox] | a queue with a lock; its limit includes the receiver's own list |
/// | [MeteredInbox] | counts the waiting messages of another inbox, for the metrics |
@NullMarked
package dev.talma.internal.mailbox;

import org.jspecify.annotations.NullMarked;
