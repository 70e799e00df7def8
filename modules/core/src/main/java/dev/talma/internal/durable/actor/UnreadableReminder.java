package dev.talma.internal.durable.actor;

import dev.talma.durable.UnreadableStateException;

/// Takes the place of the message of a stored reminder that this program cannot read. The program
/// never gets this object.
///
/// @param lacksSchedule whether the schedule is unknown, so that no next due time can be computed
record UnreadableReminder(UnreadableStateException cause, boolean lacksSchedule) {}
