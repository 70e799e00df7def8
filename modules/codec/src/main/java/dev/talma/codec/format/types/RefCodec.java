package dev.talma.codec.format.types;

import dev.talma.ActorRef;

/// Writes and reads the actor references within values. The codec writes the length of each
/// reference before its bytes. So a peer can skip a reference that it cannot read, and still read
/// the rest of the value.
public interface RefCodec {

  /// Writes a reference.
  ///
  /// @param ref the reference
  /// @param protocol the class of the messages, as the field declares it; Object if the field
  ///   declares none
  /// @param out gets the bytes of the reference, at most 64 KiB
  void write(ActorRef<?> ref, Class<?> protocol, ByteOutput out);

  /// {@return the reference that was written}
  ///
  /// @param in exactly the bytes of this reference
  /// @param protocol the class of the messages, as the field declares it; Object if the field
  ///   declares none
  /// @throws MalformedException if the bytes are no reference
  ActorRef<?> read(ByteInput in, Class<?> protocol);
}
