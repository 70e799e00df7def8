/// Clusters of several processes. Every process can reach all named actors of its cluster. Begin
/// with [dev.talma.cluster.Cluster]; for development and tests, with
/// [dev.talma.cluster.DevelopmentCluster].
@NullMarked
package dev.talma.cluster;

import org.jspecify.annotations.NullMarked;
