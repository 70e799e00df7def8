/// Clusters of several processes. Every process can reach all named actors of its cluster.
///
/// All types of this package are API for programs. Begin with [Cluster] and its [ClusterSettings].
///
/// | to | use |
/// |---|---|
/// | run several nodes in one JVM, for development and tests | [DevelopmentCluster] |
/// | secure the connections between nodes | [Tls], [Certificates] |
/// | let only one node do something at a time | [Lease], [LeaderTask] |
/// | watch the members | [Member], [MemberEvent], [ClusterView], [ClusterCounters] |
/// | tune failure detection and buffers | [Timing], [Outbound] |
@NullMarked
package dev.talma.cluster;

import org.jspecify.annotations.NullMarked;
