/// Runs the engine that agrees on views, and offers what follows from the views: members, their
/// events, and locks. The decisions come from `agreement`.
@NullMarked
package dev.talma.cluster.internal.coordination;

import org.jspecify.annotations.NullMarked;
