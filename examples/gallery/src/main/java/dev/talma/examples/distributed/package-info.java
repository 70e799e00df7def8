/// Actors on several nodes. `--processes` starts each node in a JVM of its own.
@NullMarked
package dev.talma.examples.distributed;

import org.jspecify.annotations.NullMarked;
