/// The tools to try a cluster by hand, and the nodes that the distributed examples run on.
@NullMarked
package dev.talma.examples.cluster;

import org.jspecify.annotations.NullMarked;
