/// The terms that the runtime shares with the packages of durability; not exported.
///
/// [Work] is a message that may come again. An [Output] is an effect that may have to wait, and a
/// [Courier] carries a message to a named actor. The runtime reports the life of an actor to its
/// [Steps]. No class here reaches a store, or decides when an effect leaves.
@NullMarked
package dev.talma.internal.work;

import org.jspecify.annotations.NullMarked;
