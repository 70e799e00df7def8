/// Copies states, and notices changes in place. Begin at `Copiers`. This package may use `types`.
@NullMarked
package dev.talma.codec.format.copy;

import org.jspecify.annotations.NullMarked;
