/// Durable actors, and the [Store] that keeps their data. **Most types of this package are plumbing
/// for authors of stores.** A program makes a type durable with [dev.talma.ActorType#durable()], gets
/// a store from `dev.talma.store.Stores`, and passes it to [dev.talma.SystemSettings#withStore].
///
/// ## For programs
///
/// | to | use |
/// |---|---|
/// | set how often a failed message or reminder is retried | [Retries], [RetryLanes] |
/// | list, retry or discard messages that have failed too often | [ParkedWork] |
/// | retry, cancel or fork stored work from an admin page, and record who did it | [Intervention] |
/// | find actors by their state | [Index] |
/// | read the events that an actor has emitted | [Event] |
/// | keep a large collection in rows, outside of the state | [Rows], [StoredMap] |
/// | append entries to a log that belongs to one actor | [Journal], [JournalEntry] |
/// | send a message in a JDBC transaction | [Transactions] |
/// | run SQL in a step of a workflow | [OwnTransaction.Work] |
/// | name a generic type, such as `List<Room>` | [ValueType] |
/// | identify a durable actor | [ActorId] |
///
/// A program may also meet the exceptions [StateNotStoredException], [UnreadableStateException],
/// [StoreException], [ReusedIdException] and [RepeatedFailure].
///
/// ## Plumbing
///
/// A program needs none of these types:
///
/// | for | types |
/// |---|---|
/// | Talma's modules on top of durable actors, such as workflows | [Storage], [ValueCodec], [References] |
/// | tools for operators | [StoreAdmin], [ActionLog] |
/// | a store of your own, or a wrapper: its interfaces | [Store], [EventStore], [InboxStore], [IndexStore], [RowStore], [EndedActors], [CrashMarks], [Translator] |
/// | what a store writes | [Change], [EventChange], [JournalChange], [Attachments], [Remarks] |
/// | what a store keeps and loads | [Loaded], [JournalHead], [RequestNote], [StoredFailure], [StoredMessage], [StoredReply], [StoredTimer] |
/// | what a store throws for some actors of a call | [BlockedActorsException] |
@NullMarked
package dev.talma.durable;

import org.jspecify.annotations.NullMarked;
