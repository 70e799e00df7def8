/// Routes messages to the owner nodes of named actors, starts these actors, and hands them over
/// when the view changes. The decisions come from `placement`.
@NullMarked
package dev.talma.cluster.internal.sharding;

import org.jspecify.annotations.NullMarked;
