/// Decides on which node each named actor lives, and how actors move to another node. The classes
/// only decide: they use no clock, no threads and no I/O. The package `sharding` carries out the
/// decisions. [dev.talma.cluster.internal.placement.Placement] explains the rules.
@NullMarked
package dev.talma.cluster.internal.placement;

import org.jspecify.annotations.NullMarked;
