/// Finds, starts and evicts the named actors of a system. Begin at [NamedActorRegistry].
///
/// This package and the runtime, [dev.talma.internal], use each other. It may also use the other packages
/// below `internal`, but no mutable field of an actor. So the classes that passivate or move a running actor,
/// such as `NamedActorPassivation` and `Handoff`, are in the runtime.
@NullMarked
package dev.talma.internal.named;

import org.jspecify.annotations.NullMarked;
