/// Cron expressions for [calendar reminders][dev.talma.Context#remindOn].
@NullMarked
package dev.talma.cron;

import org.jspecify.annotations.NullMarked;
