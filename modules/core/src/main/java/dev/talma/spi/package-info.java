/// Interfaces for frameworks that are built on Talma, such as the behaviours of OTP or a testkit.
///
/// ## For programs
///
/// Most programs only pass implementations from other modules to Talma:
///
/// - [TimeSource] is the clock of a system. The testkit has a clock that a test can move.
/// - [Schedule] gives the due times of a calendar reminder. `talma-cron` implements it.
/// - [Metrics] and [Tracing] connect a system to monitoring. `talma-micrometer` and
///   `talma-opentelemetry` implement them.
///
/// ## Plumbing
///
/// All other types are for authors of frameworks. Begin with these:
///
/// - [BehaviourContext] is the context of an actor, with more methods for behaviours.
/// - [SystemMessage] and [SystemMessages] are for messages to a behaviour, which do not belong to
///   the actor's own protocol.
@NullMarked
package dev.talma.spi;

import org.jspecify.annotations.NullMarked;
