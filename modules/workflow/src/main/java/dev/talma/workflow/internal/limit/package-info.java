/// What lets work wait: the limits of a cluster (`LimitActor`), and the queue of one node
/// (`RunQueue`).
@NullMarked
package dev.talma.workflow.internal.limit;

import org.jspecify.annotations.NullMarked;
