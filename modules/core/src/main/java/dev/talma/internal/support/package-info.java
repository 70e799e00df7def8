/// Tools that know nothing of actors; not exported. This is the lowest package of the runtime: it
/// uses only the JDK, SLF4J and the public types of core.
///
/// | concern | classes |
/// |---|---|
/// | time | [RuntimeTimers] for the runtime, [UserCodeTimers] for users, [BackgroundWorkClock], [DeadlineParking], [Nanos] |
/// | threads | [SharedThread], [VirtualThreads], [Spinner], [StackReserve], [OutOfMemoryRetry], [GuardedBy] |
/// | the log | [SafeLog] |
/// | texts and types | [ActorNames], [GenericType] |
///
/// ## Rules
///
/// - A [SharedThread] serves all systems, so it runs no code of users and never waits for the log.
/// - An operation with several parts calls [StackReserve] before its first part. So a stack
///   overflow leaves no operation half done.
@NullMarked
package dev.talma.internal.support;

import org.jspecify.annotations.NullMarked;
