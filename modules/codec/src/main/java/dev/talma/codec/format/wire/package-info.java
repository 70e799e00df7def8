/// Sends values to other nodes. Begin at [dev.talma.codec.format.wire.SerializableTypeRegistry],
/// which has all types that a node can send. When two nodes connect, they exchange their tables of
/// types. Each node then uses a [dev.talma.codec.format.wire.PeerCodec] to write values for the
/// other node, and to read that node's values.
///
/// This package may use `types` and `copy`.
@NullMarked
package dev.talma.codec.format.wire;

import org.jspecify.annotations.NullMarked;
