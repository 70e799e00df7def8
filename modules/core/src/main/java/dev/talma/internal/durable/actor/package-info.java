/// The data of one durable actor; not exported.
///
/// The state, the journal, the events, the requests, the handled work and the reminders are each a
/// [UnitOfWorkChangeSource]. [ActorData] ends or discards a unit of work in all of them.
@NullMarked
package dev.talma.internal.durable.actor;

import org.jspecify.annotations.NullMarked;
