/// Runs handler actors on shared virtual threads; not exported. The runtime calls [Dispatcher] to
/// queue an actor and before it blocks a thread, and [OutOfMemoryRetryQueue] if memory is short.
/// This package knows an actor only as a [SchedulableActor], and gives it the [Worker] that runs
/// it.
///
/// ## Design
///
/// A [CpuSlot] is the right to run actors on one core. A [Worker] is a virtual thread that runs
/// actors while it holds a slot. An actor may block its worker; another worker then gets the slot.
///
/// A ready actor waits in one of three queues:
///
/// | queue | for an actor that | taken by |
/// |---|---|---|
/// | [CpuSlot#runNext] | the slot's worker has woken last | that worker, while the message is in its cache |
/// | [CpuSlot#runQueue] | that worker has woken before, or whose [sender is busy][BusySenderDetector] | that worker; other workers steal from it |
/// | [Dispatcher#globalQueue] | a thread without a slot has woken | any worker |
///
/// ## Rules
///
/// - *Invariant*: a ready actor is in one queue only, so only one worker at a time runs it.
/// - *Invariant*: if an actor waits in a queue and a slot is idle, a worker is searching: see
///   [Dispatcher#signal()].
/// - After a [TimeSlice], the waiting virtual threads run, and the worker switches to another
///   actor. Beside threads that compute, the [CarrierFairShare] makes them wait for longer.
/// - A loop actor has no worker. It uses a [TimeSlice], too, and may [spin][LoopSpinWait] before it
///   waits.
/// - The [BlockedWorkerMonitor] watches each slot that has a worker. It also repairs what a stack
///   overflow or a full heap has left undone.
///
/// Source: CPU slot, worker and monitor correspond to P, M and sysmon of the Go scheduler (D.
/// Vyukov, Scalable Go Scheduler Design, 2012).
@NullMarked
package dev.talma.internal.dispatch;

import org.jspecify.annotations.NullMarked;
