/// Converts messages and states to bytes for other nodes, and to JSON for stores. The cluster and
/// the stores call this package; programs use the annotations, [dev.talma.codec.Converters] and
/// [dev.talma.codec.SchemaFile].
@NullMarked
package dev.talma.codec;

import org.jspecify.annotations.NullMarked;
