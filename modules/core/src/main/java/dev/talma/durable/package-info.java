/// Durable actors and the [Store] that keeps their data. A program gives its store to
/// [dev.talma.SystemSettings#withStore], and needs few of the other types:
///
/// | for | types |
/// |---|---|
/// | programs | [Retries], [ParkedWork], [Index], [Event], [Transactions], [ValueType], [ActorId], and the exceptions |
/// | libraries such as workflows | [Journal], [JournalEntry], [Storage], [Companion], [ValueCodec], [OwnTransaction] |
/// | tools of operators | [StoreAdmin], [Intervention] |
/// | authors of stores only | the methods of [Store], and all other types |
@NullMarked
package dev.talma.durable;

import org.jspecify.annotations.NullMarked;
