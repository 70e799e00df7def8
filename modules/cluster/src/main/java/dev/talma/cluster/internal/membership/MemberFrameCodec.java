package dev.talma.cluster.internal.membership;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.membership.MemberFrame.Probe;
import dev.talma.cluster.internal.membership.MemberFrame.ProbePhase;
import dev.talma.cluster.internal.membership.MemberFrame.Rumour;
import dev.talma.cluster.internal.membership.MemberFrame.Values;
import dev.talma.cluster.internal.membership.MemberFrame.ValuesWanted;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/// Encodes and decodes a [MemberFrame].
final class MemberFrameCodec {
  /// The first byte of each control frame of the membership.
  private static final byte KIND = 1;

  private static final int MAX_BYTES = 1 << 16;

  // The second byte.
  private static final byte VALUES = 0;
  private static final byte VALUES_WANTED = 1;
  private static final byte RUMOUR = 2;
  private static final byte PROBE = 3;

  /// The phases of a probe, by their numbers on the wire.
  private static final List<ProbePhase> PHASES =
      List.of(ProbePhase.PING, ProbePhase.PING_REQUEST, ProbePhase.ACK);

  private MemberFrameCodec() {}

  static byte[] write(MemberFrame frame) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeByte(KIND);
      switch (frame) {
        case Values(VersionedNodeValues published) -> {
          out.writeByte(VALUES);
          write(out, published);
        }
        case ValuesWanted() -> out.writeByte(VALUES_WANTED);
        case Rumour(NodeId origin, VersionedNodeValues published) -> {
          out.writeByte(RUMOUR);
          write(out, origin);
          write(out, published);
        }
        case Probe probe -> {
          out.writeByte(PROBE);
          write(out, probe);
        }
      }
    } catch (IOException e) {
      throw new IllegalStateException("Into memory, that cannot fail", e);
    }
    return bytes.toByteArray();
  }

  private static void write(DataOutputStream out, Probe probe) throws IOException {
    out.writeByte(PHASES.indexOf(probe.phase()));
    out.writeLong(probe.id().getMostSignificantBits());
    out.writeLong(probe.id().getLeastSignificantBits());
    write(out, probe.from());
    write(out, probe.to());
    out.writeBoolean(probe.issuer().isPresent());
    if (probe.issuer().isPresent()) {
      write(out, probe.issuer().get());
    }
    out.writeLong(probe.version());
  }

  private static void write(DataOutputStream out, NodeId node) throws IOException {
    out.writeUTF(node.name());
    out.writeUTF(node.incarnation());
  }

  private static void write(DataOutputStream out, VersionedNodeValues published)
      throws IOException {
    out.writeLong(published.version());
    out.writeShort(published.values().size());
    for (Map.Entry<String, String> entry : published.values().entrySet()) {
      out.writeUTF(entry.getKey());
      out.writeUTF(entry.getValue());
    }
  }

  /// {@return the frame that some bytes contain}
  ///
  /// @throws IOException if the bytes are malformed
  static MemberFrame read(byte[] bytes) throws IOException {
    if (bytes.length > MAX_BYTES) {
      throw new IOException("it has " + bytes.length + " bytes, and the limit is " + MAX_BYTES);
    }
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
      int type = in.readByte() == KIND ? in.readByte() : -1;
      return switch (type) {
        case VALUES -> new Values(published(in));
        case VALUES_WANTED -> new ValuesWanted();
        case RUMOUR -> new Rumour(node(in), published(in));
        case PROBE -> probe(in);
        default -> throw new IOException("it is of no known kind");
      };
    } catch (EOFException e) {
      throw new IOException("it is too short", e);
    }
  }

  private static Probe probe(DataInputStream in) throws IOException {
    int phase = in.readUnsignedByte();
    if (phase >= PHASES.size()) {
      throw new IOException("it is no known step of a probe");
    }
    return new Probe(
        PHASES.get(phase),
        new UUID(in.readLong(), in.readLong()),
        node(in),
        node(in),
        in.readBoolean() ? Optional.of(node(in)) : Optional.empty(),
        in.readLong());
  }

  private static NodeId node(DataInputStream in) throws IOException {
    return new NodeId(in.readUTF(), in.readUTF());
  }

  private static VersionedNodeValues published(DataInputStream in) throws IOException {
    long version = in.readLong();
    Map<String, String> values = new HashMap<>();
    for (int n = in.readUnsignedShort(); n > 0; n--) {
      values.put(in.readUTF(), in.readUTF());
    }
    return new VersionedNodeValues(version, values);
  }
}
