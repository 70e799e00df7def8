/// Runs a [dev.talma.store.Projection]. Begin at `ProjectionDriver`.
@NullMarked
package dev.talma.store.internal.projection;

import org.jspecify.annotations.NullMarked;
