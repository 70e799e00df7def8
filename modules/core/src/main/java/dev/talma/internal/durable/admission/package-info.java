/// Decides how much stored work runs, so that a backlog waits in the store. See docs/adr/0140.
///
/// Work passes two places. An `ActorStartWindow` lets its actor come into memory, where Talma knows
/// the sizes. The `TypeAdmission` lets the code of the program run, whose memory Talma can only
/// measure. `HeapCapacity` makes the decisions for both. A retry first passes the
/// `RetryLaneScheduler` of its type. `PoisonMessageDetector` finds the work that ends the process.
@NullMarked
package dev.talma.internal.durable.admission;

import org.jspecify.annotations.NullMarked;
