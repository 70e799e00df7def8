/// Reports what a system does: log lines, events, counters, problems and snapshots. Begin at
/// [EventBus].
///
/// This package and the runtime, [dev.talma.internal], use each other. It may also use the other packages
/// below `internal`, but no mutable field of an actor. So the classes that trace or inspect a running actor,
/// such as `Telemetry` and `ActorInspector`, are in the runtime.
@NullMarked
package dev.talma.internal.observe;

import org.jspecify.annotations.NullMarked;
