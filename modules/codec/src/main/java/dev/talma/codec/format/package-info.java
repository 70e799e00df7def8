/// Converts messages, replies and states to bytes or JSON, and back. The codec reads only types of
/// registered protocols. The codec never loads a class only because received data name it.
///
/// A [dev.talma.codec.format.Schema] contains all types that a node can send. When two nodes
/// connect, they exchange their tables of types: the names, fields and numbers of all types in the
/// schema. After the exchange, each node uses a [dev.talma.codec.format.Peer] to write values for
/// the other node, and to read the values that the other node sends.
@NullMarked
package dev.talma.codec.format;

import org.jspecify.annotations.NullMarked;
