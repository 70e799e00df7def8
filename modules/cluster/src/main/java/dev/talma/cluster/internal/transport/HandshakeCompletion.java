package dev.talma.cluster.internal.transport;

import dev.talma.cluster.internal.transport.NetworkSettings.Room;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/// The payload of the last frame that each node sends in the handshake. The two nodes know each
/// other's [ProtocolVersions] by now. So this frame and all later frames are written in the newest
/// version that both nodes know.
///
/// @param pipe what the node knows from earlier sessions
/// @param room how many frames of [Session.TrafficClass#MESSAGES], and how many bytes, the node
///   sends without a confirmation
/// @param greeting further data of the node, which this package does not read
@SuppressWarnings("ArrayRecordComponent") // never compared, and never changed
record HandshakeCompletion(ChannelResumeState pipe, Room room, byte[] greeting) {
  /// The length of the payload without the further data.
  private static final int LENGTH = 3 * Long.BYTES + Integer.BYTES + Long.BYTES;

  /// The greatest length of the payload.
  static final int MAX_LENGTH = LENGTH + WireFormat.MAX_GREETING;

  /// {@return the complete frame}
  ByteBuf frame(byte type) {
    ByteBuf out = Unpooled.buffer(WireFormat.HEADER + LENGTH + greeting.length);
    out.writeInt(LENGTH + greeting.length).writeByte(type);
    out.writeLong(pipe.id()).writeLong(pipe.peerId()).writeLong(pipe.received());
    return out.writeInt(room.frames()).writeLong(room.bytes()).writeBytes(greeting);
  }

  static HandshakeCompletion read(ByteBuf in) {
    if (in.readableBytes() < LENGTH) {
      throw new Malformed("a proposal of " + in.readableBytes() + " bytes");
    }
    var pipe = new ChannelResumeState(in.readLong(), in.readLong(), in.readLong());
    var room = new Room(in.readInt(), in.readLong());
    byte[] greeting = new byte[in.readableBytes()];
    in.readBytes(greeting);
    return new HandshakeCompletion(pipe, room, greeting);
  }
}
