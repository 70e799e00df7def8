/// Connects a system to its store: queries, transactions, `askOnce`, erasure and the actions of operators.
/// Begin at [SystemStorage]. The commits themselves are in [dev.talma.internal.durable].
///
/// This package and the runtime, [dev.talma.internal], use each other. It may also use the other packages
/// below `internal`, but no mutable field of an actor. So the classes that pass stored work through a mailbox,
/// such as `DurableWorkDispatcher` and `DurableEffectGate`, are in the runtime.
@NullMarked
package dev.talma.internal.stored;

import org.jspecify.annotations.NullMarked;
