/// The times of cron expressions, and the service by which core reads stored ones; not exported.
@NullMarked
package dev.talma.cron.internal;

import org.jspecify.annotations.NullMarked;
