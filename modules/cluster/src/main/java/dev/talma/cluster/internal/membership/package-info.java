/// Finds the other nodes, keeps a connection with each of them, and spreads the small values that
/// nodes publish. The package `agreement` decides which nodes are members.
@NullMarked
package dev.talma.cluster.internal.membership;

import org.jspecify.annotations.NullMarked;
