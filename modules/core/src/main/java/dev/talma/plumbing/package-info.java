/// What Talma's own modules share beyond the API of programs. The package is exported only to these
/// modules, and can change in each release.
///
/// - [BehaviourContext] is the context of an actor, with more methods for behaviours such as a
///   generic server.
/// - [SystemMessage] and [SystemMessages] are for messages to a behaviour, which do not belong to
///   the actor's own protocol. A [SystemProtocol] lists those that may go to other nodes.
/// - [HiddenOptions] has the options of types and settings that only Talma's modules set, such as a
///   [Companion] or a [SqlCall].
/// - [ActorInspection], [EndListener], [LoadRecording] and [RecentCrash] are for the observer.
/// - [Values] says which values of the JDK are immutable.
/// - [SafeToString], [LogThrottle], [LogOnce], [Causes] and [SneakyThrow] are for the logs and
///   exceptions of all modules.
/// - [Pauses] computes the growing pauses between attempts, and [StableHash] the hashes that must
///   never change.
@NullMarked
package dev.talma.plumbing;

import org.jspecify.annotations.NullMarked;
