/// Connects this node with one other node. A link outlives sessions: it keeps the order of its
/// messages, and delivers each of them once, until the other node is lost. This package also has
/// the format of these messages. It uses no other package of a node.
@NullMarked
package dev.talma.cluster.internal.link;

import org.jspecify.annotations.NullMarked;
