/// Cron expressions for scheduled jobs and [calendar reminders][dev.talma.Context#remindOn].
///
/// [Cron#job] runs a job at the times of an expression, on one node of a cluster. To send an actor
/// a message at these times instead, pass the [Cron] to `ctx.remindOn`.
@NullMarked
package dev.talma.cron;

import org.jspecify.annotations.NullMarked;
