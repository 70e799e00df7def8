/// Assembles a node from `link`, `remoting`, `sharding` and `coordination`. Each of these packages
/// uses only the packages before it.
@NullMarked
package dev.talma.cluster.internal.node;

import org.jspecify.annotations.NullMarked;
