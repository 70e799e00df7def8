/// Routes messages to the owner nodes of named actors ([NamedActorRouter]), starts these actors
/// ([Activations]), and hands them over when a view rebalances the shards (`Handoffs`). The
/// decisions come from the state machine in `placement`, which [PlacementDriver] runs.
@NullMarked
package dev.talma.cluster.internal.sharding;

import org.jspecify.annotations.NullMarked;
