/// The runtime of actors; not exported.
///
/// This package has the life cycle, the references and the asks. It uses five packages, none of
/// which refers to it: [dev.talma.internal.durable], [dev.talma.internal.work],
/// [dev.talma.internal.dispatch], [dev.talma.internal.mailbox] and [dev.talma.internal.support].
/// Three further packages use this one, and are used by it: [dev.talma.internal.named],
/// [dev.talma.internal.stored] and [dev.talma.internal.observe].
///
/// ## Subjects
///
/// Each class is in one row of this table, and `ArchitectureTest` checks that. A `*` stands for any
/// text. The classes in the last row travel under their names, so those must not change.
///
/// | subject | begin at | classes |
/// |---|---|---|
/// | one actor, and its references | [ActorCell] | `Actor*`, `AbstractActorRef`, `Adapter`, `Blueprint` |
/// | the two styles | [HandlerCell], [LoopCell] | `Handler*`, `Loop*` |
/// | life cycle and supervision | [LifecycleState] | `Lifecycle*`, `Crash*`, `Restart*`, `Rejection*`, `Refusals`, `Kill*` |
/// | children | [ChildrenContainer] | `Child*` |
/// | monitors and links | [DeathWatch] | `DeathWatch*` |
/// | messages and signals | [Envelope] | `Envelope`, `MarkableEnvelope`, `Message*`, `Signal*` |
/// | asks and replies | [PendingAsk] | `Ask*`, `*Ask`, `OpenAsks`, `Request*`, `Replies` |
/// | load shedding | [LoadShedder] | `LoadShed*` |
/// | what an actor has set up | [TieKind] | `Tie*` |
/// | timers | [Timer] | `Time*` |
/// | streams and topics | [StreamOutlet] | `Stream*` |
/// | named actors | [NamedActorInitializer] | `Named*`, `SharedStateCheck` |
/// | durable actors | [EffectGate], [DurableEffectGate] | `Durable*`, `EffectGate`, `StoredRequestAnswer`, `UndoLog` |
/// | instances without a cluster | [InstanceFailoverMonitor] | `Instance*` |
/// | other nodes | [ClusterGateway] | `Cluster*`, `RemoteRef` |
/// | handoffs: the moves of named actors | [Handoff] | `Handoff*` |
/// | the system | [LocalSystem] | `LocalSystem`, `System*`, `ClassInitializer` |
/// | shutdown | [ShutdownSequence], [ShutdownDeadline] | `Shutdown*`, `UnfinishedWork` |
/// | metrics and traces | [Telemetry] | `Telemetry*` |
/// | messages between nodes | [RuntimeProtocol] | `RuntimeProtocol`, `*Probe`, `CastDelivery`, `Delivery`, `InboxFilled`, `MovedTime*`, `RepeatableRequest`, `RetryParked`, `TopicMessages`, `WakeUp` |
///
/// ## The life of an actor
///
/// Each actor has one [LifecycleState] value, which any thread may replace by a compare-and-set:
///
/// ```
///                  crash, and its supervision restarts it
///              ┌──────────────▶ RESTARTING ───────┐
///              │                    │             │ the delay is over
///  start ──▶ RUNNING ◀──────────────┼─────────────┘
///              │                    │ stop or kill
///              │ no further message: a stop had its turn, the code returned,
///              │ a crash for good, a kill
///              ▼                    │
///            ENDING ◀───────────────┘   children stop, the clean-up runs
///              │
///              ├──▶ GIVEN_UP            killed, but its thread stays in the user's code
///              ▼       │
///            ENDED ◀───┘                the name is free, monitors and links are told
/// ```
///
/// Other threads do not change the stage of an actor. Other threads only leave an *order* in the
/// [LifecycleState] value: stop, move to another node, or kill. The thread that runs the actor
/// follows the order. Only that thread knows which messages the actor is handling and why its run
/// ends. These facts are plain fields of [ActorRuntime].
///
/// The thread that runs the actor is the *receiver*. Many comments say whether only the receiver or
/// any thread may call a method.
///
/// ## The way of a message
///
/// 1. `ref.send` puts the message into an envelope, and the envelope into the actor's [Inbox]. The
///    compare-and-set that adds a message also tells the sender whether the actor sleeps or has
///    ended.
/// 2. If the actor sleeps, the sender wakes it. A loop actor ([LoopCell]) has its own virtual
///    thread, which the sender unparks. A handler actor ([HandlerCell]) goes into a queue of
///    the [Dispatcher], whose [Worker]s run the actors.
/// 3. The actor takes the envelope ([ActorRuntime#nextMessage()]) and checks whether the message
///    still needs work. A message needs no work if its asker has stopped waiting or its timer is
///    cancelled. A signal may end the run.
/// 4. The user's code handles the message. When the actor takes the next message, this message
///    counts as handled ([ActorRuntime#markHandled]). If the message was an ask without a reply,
///    the ask fails at this moment.
///
/// If the inbox is closed or full, [MessageRejections] decides what happens to the message.
///
/// ## The way of a crash
///
/// 1. The user's code throws. [CrashHandler] fails the current ask and the deferred asks at once.
///    The supervision of the actor then decides on a [RestartDecision].
/// 2. The clean-up of a handler runs, and [ChildStopper] stops the children.
/// 3. For a restart, the actor waits for a [RestartDelay] and runs again with fresh state.
/// 4. If the actor does not restart, [LifecycleTermination] frees the name, decides what happens to
///    the waiting messages, and tells monitors, linked actors and event subscribers. If the
///    supervision escalates the crash, the owner gets the cause as a signal, and crashes when it
///    takes that signal.
///
/// Asks fail first, so no asker waits for children or a clean-up.
///
/// The [KillEnforcer] deals with killed actors that do not end.
@NullMarked
package dev.talma.internal;

import org.jspecify.annotations.NullMarked;
