package dev.talma.codec.format.types;

/// Reads values of one type. The [peer][dev.talma.codec.format.wire.PeerCodec] has written the
/// values, possibly with another version of the class.
public interface ValueReader {
  Object read(ReadContext from);
}
