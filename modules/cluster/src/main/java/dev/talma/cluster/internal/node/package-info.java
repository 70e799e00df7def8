/// Implements a node: connects membership, placement, transport and codec with the actor system.
@NullMarked
package dev.talma.cluster.internal.node;

import org.jspecify.annotations.NullMarked;
