package dev.talma.cluster.internal.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import io.netty.buffer.Unpooled;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the first frame of a connection, also with random bytes.
final class HelloTest {
  private static Hello hello(int min, int max) {
    return new Hello(
        new ProtocolVersions(min, max),
        "test",
        new NodeId("nöde", "1"),
        new Address("::1", 65_535),
        4096);
  }

  private static Hello read(byte[] frame) throws Malformed {
    return Hello.read(
        Unpooled.wrappedBuffer(frame, WireFormat.HEADER, frame.length - WireFormat.HEADER));
  }

  @Test
  void helloComesBackEqual() throws Exception {
    Hello in = hello(1, 3);
    Hello out = read(in.frame());
    assertEquals(in, out);
    assertEquals(in.opening(Optional.of("relay")), read(in.opening(Optional.of("relay")).frame()));
  }

  @Test
  void longerHelloOfNewerVersionIsRead() throws Exception {
    byte[] frame = hello(1, 9).frame();
    assertEquals(9, read(Arrays.copyOf(frame, frame.length + 100)).versions().newest());
  }

  @Test
  void newestCommonVersionIsSpoken() {
    assertEquals(3, new ProtocolVersions(1, 3).common(new ProtocolVersions(2, 5)));
    assertEquals(3, new ProtocolVersions(2, 5).common(new ProtocolVersions(1, 3)));
    assertEquals(0, new ProtocolVersions(1, 2).common(new ProtocolVersions(3, 4)));
    assertEquals(0, new ProtocolVersions(3, 4).common(new ProtocolVersions(1, 2)));
  }

  @Test
  @Tag("long")
  void brokenBytesGiveHelloOrMalformed() {
    long seed = Long.getLong("talma.seed", System.nanoTime());
    System.out.println("seed " + seed);
    var random = new Random(seed);
    byte[] good = hello(1, 1).frame();
    for (int i = 0; i < 100_000; i++) {
      byte[] bad = Arrays.copyOf(good, WireFormat.HEADER + random.nextInt(good.length));
      for (int flips = random.nextInt(4); flips >= 0; flips--) {
        bad[random.nextInt(bad.length)] = (byte) random.nextInt();
      }
      try {
        read(bad);
      } catch (Malformed e) {
        // this exception is allowed
      } catch (RuntimeException e) {
        throw new AssertionError("seed " + seed + ", case " + i, e);
      }
    }
  }

  @Test
  void invalidNamesAreRefusedAtCall() {
    assertThrows(
        IllegalArgumentException.class, () -> RawPeer.hello("a\nb", new NodeId("n", "1")).frame());
    assertThrows(
        IllegalArgumentException.class, () -> RawPeer.hello("a", new NodeId(" ", "1")).frame());
    assertThrows(
        IllegalArgumentException.class,
        () -> RawPeer.hello("a", new NodeId("n".repeat(2000), "1")).frame());
  }
}
