/// Checks the laws of workflows for whole orders, as a customer sees them: how much have I paid, and
/// did it ship?
///
/// An [Order] is a generated program with the actions of its [Clerk]. A [Market] runs many orders
/// under the faults of a simulation. The [Books] count over all children and new starts.
@NullMarked
package dev.talma.workflows.orders;

import org.jspecify.annotations.NullMarked;
