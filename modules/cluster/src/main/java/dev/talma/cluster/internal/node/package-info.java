/// Assembles a node from `link`, `remoting`, `sharding` and `coordination`. Each of these packages
/// uses only the packages before it. [ClusterNode] implements the public API, `NodeWiring` creates
/// and connects the objects of the node, and `PeerLinkRegistry` receives the events of the network.
@NullMarked
package dev.talma.cluster.internal.node;

import org.jspecify.annotations.NullMarked;
