/// Actors: each actor owns a state, and handles the messages of its mailbox one at a time.
///
/// All types of this package are API for programs. These six are enough to begin:
///
/// - [ActorSystem] starts and runs actors.
/// - [Actor] is the code of an actor.
/// - [ActorRef] sends messages to an actor.
/// - [Request] marks a message that has a reply.
/// - [Context] lets an actor reply, set timers and start children.
/// - [Mailbox] gives an actor that is written as a loop its messages.
///
/// | to | use |
/// |---|---|
/// | have one actor for each user or order, and make it durable | [ActorType] |
/// | write an actor as a class | [Handler] |
/// | restart an actor after a crash | [Restart], [Supervision], [Backoff] |
/// | learn that another actor has ended | [Down], [Exit], [ExitReason] |
/// | handle a failed ask | [AskException] and its subclasses |
/// | give the system a store, or other settings | [SystemSettings] |
@NullMarked
package dev.talma;

import org.jspecify.annotations.NullMarked;
