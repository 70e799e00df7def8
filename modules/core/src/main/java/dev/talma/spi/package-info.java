/// Interfaces for frameworks that are built on Talma, such as the behaviours of OTP or a testkit.
/// Programs do not need this package.
///
/// - [dev.talma.spi.BehaviourContext]: the context of an actor, with more methods for behaviours.
/// - [dev.talma.spi.SystemMessage] and [dev.talma.spi.SystemMessages]: messages to a behaviour,
///   which do not belong to the actor's own protocol.
/// - [dev.talma.spi.TimeSource]: the clock of a system, which a test can replace.
@NullMarked
package dev.talma.spi;

import org.jspecify.annotations.NullMarked;
