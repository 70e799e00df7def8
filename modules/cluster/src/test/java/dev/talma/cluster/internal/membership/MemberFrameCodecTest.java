package dev.talma.cluster.internal.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.membership.MemberFrame.ProbePhase;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class MemberFrameCodecTest {
  private static final NodeId A = new NodeId("a#ä", "1");
  private static final NodeId B = new NodeId("b", "2");
  private static final VersionedNodeValues VALUES =
      new VersionedNodeValues(7, Map.of("zone", "süd", "", "\0"));
  private static final List<MemberFrame> FRAMES =
      List.of(
          new MemberFrame.Values(VALUES),
          new MemberFrame.Values(VersionedNodeValues.NOTHING),
          new MemberFrame.ValuesWanted(),
          new MemberFrame.Rumour(A, VALUES),
          new MemberFrame.Probe(ProbePhase.PING, new UUID(1, 2), A, B, Optional.empty(), 3),
          new MemberFrame.Probe(
              ProbePhase.PING_REQUEST, new UUID(-1, 0), B, A, Optional.empty(), 0),
          new MemberFrame.Probe(ProbePhase.ACK, new UUID(3, 4), A, B, Optional.of(B), 9));

  @Test
  void eachFrameIsReadAsItWasWritten() throws IOException {
    for (MemberFrame frame : FRAMES) {
      assertEquals(frame, MemberFrameCodec.read(MemberFrameCodec.write(frame)));
    }
  }

  @Test
  void truncatedOrOversizeFrameIsRefused() {
    for (MemberFrame frame : FRAMES) {
      byte[] bytes = MemberFrameCodec.write(frame);
      for (int length = 0; length < bytes.length; length++) {
        byte[] part = Arrays.copyOf(bytes, length);
        assertThrows(IOException.class, () -> MemberFrameCodec.read(part));
      }
      assertThrows(IOException.class, () -> MemberFrameCodec.read(Arrays.copyOf(bytes, 70_000)));
    }
  }

  @Test
  void damagedFrameCausesNoOtherException() {
    var random = new Random(1);
    int refused = 0;
    for (int i = 0; i < 5_000; i++) {
      byte[] bytes = MemberFrameCodec.write(FRAMES.get(i % FRAMES.size()));
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      try {
        MemberFrame _ = MemberFrameCodec.read(bytes);
      } catch (IOException e) {
        refused++;
      }
    }
    assertTrue(refused > 0);
  }
}
