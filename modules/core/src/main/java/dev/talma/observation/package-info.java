/// Monitoring of an actor system.
///
/// ## For programs
///
/// - [SystemEvent] reports what happens, such as a crash or a [DeadLetter].
/// - [Problems] lists each [Problem] that needs an operator now.
/// - [Counters] counts the messages, and [ActorSnapshot] shows the tree of actors.
///
/// ## For tools
///
/// The observer and the metrics also use [HandledMessage] and [Gauge]. Most programs do not need them.
@NullMarked
package dev.talma.observation;

import org.jspecify.annotations.NullMarked;
