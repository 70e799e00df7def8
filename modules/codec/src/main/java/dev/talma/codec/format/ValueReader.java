package dev.talma.codec.format;

/// Reads values of one type. The [peer][Peer] has written the values, possibly with another version
/// of the class.
interface ValueReader {
  Object read(Reading from);
}
