/// Converts messages and states to bytes for other nodes, and to JSON for stores. The cluster and
/// the stores call this package; programs only use the annotation [dev.talma.codec.KnownAs].
@NullMarked
package dev.talma.codec;

import org.jspecify.annotations.NullMarked;
