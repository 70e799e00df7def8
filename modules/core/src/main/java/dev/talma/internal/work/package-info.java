/// The terms that the runtime shares with the packages of durability; not exported.
///
/// [DurableWork] is a message that may come again. An [OutputAwaitingCommit] is an effect that may
/// have to wait, and a [StoredMessageTransport] carries a message to a named actor. The runtime
/// reports the life of an actor to its [CommitHooks]. No class here reaches a store, or decides
/// when an effect leaves.
@NullMarked
package dev.talma.internal.work;

import org.jspecify.annotations.NullMarked;
