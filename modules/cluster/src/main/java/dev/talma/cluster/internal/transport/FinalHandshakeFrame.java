package dev.talma.cluster.internal.transport;

import dev.talma.cluster.internal.transport.NetworkSettings.Room;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/// The payload of the last frame that each node sends in the handshake. The two nodes know each
/// other's [ProtocolVersions] by now. So this frame and all later frames are written in the newest
/// version that both nodes know.
///
/// @param resumeState what the node knows from earlier sessions
/// @param room how many frames of [Session.TrafficClass#MESSAGES], and how many bytes, the node
///   sends without a confirmation
/// @param handshakeData further data of the node, which this package does not read
@SuppressWarnings("ArrayRecordComponent") // never compared, and never changed
record FinalHandshakeFrame(ChannelResumeState resumeState, Room room, byte[] handshakeData) {
  /// The length of the payload without the further data.
  private static final int LENGTH = 3 * Long.BYTES + Integer.BYTES + Long.BYTES;

  /// The greatest length of the payload.
  static final int MAX_LENGTH = LENGTH + WireFormat.MAX_HANDSHAKE_DATA;

  /// {@return the complete frame}
  ByteBuf frame(byte type) {
    ByteBuf out = Unpooled.buffer(WireFormat.HEADER + LENGTH + handshakeData.length);
    out.writeInt(LENGTH + handshakeData.length).writeByte(type);
    out.writeLong(resumeState.id())
        .writeLong(resumeState.peerId())
        .writeLong(resumeState.received());
    return out.writeInt(room.frames()).writeLong(room.bytes()).writeBytes(handshakeData);
  }

  static FinalHandshakeFrame read(ByteBuf in) {
    if (in.readableBytes() < LENGTH) {
      throw new Malformed("a proposal of " + in.readableBytes() + " bytes");
    }
    var resumeState = new ChannelResumeState(in.readLong(), in.readLong(), in.readLong());
    var room = new Room(in.readInt(), in.readLong());
    byte[] handshakeData = new byte[in.readableBytes()];
    in.readBytes(handshakeData);
    return new FinalHandshakeFrame(resumeState, room, handshakeData);
  }
}
