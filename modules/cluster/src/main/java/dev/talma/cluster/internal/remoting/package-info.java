/// Sends messages, replies and signals to actors of other nodes, over links. This package knows
/// nothing about where named actors live.
@NullMarked
package dev.talma.cluster.internal.remoting;

import org.jspecify.annotations.NullMarked;
