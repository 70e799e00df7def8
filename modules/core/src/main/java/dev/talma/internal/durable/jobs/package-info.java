/// The background work on a store; not exported. The [StorePollingScheduler] runs all of it.
@NullMarked
package dev.talma.internal.durable.jobs;

import org.jspecify.annotations.NullMarked;
