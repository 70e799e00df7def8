/// The service by which core reads stored schedules; not exported.
@NullMarked
package dev.talma.cron.internal;

import org.jspecify.annotations.NullMarked;
