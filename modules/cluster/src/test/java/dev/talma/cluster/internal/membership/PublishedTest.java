package dev.talma.cluster.internal.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.junit.jupiter.api.Test;

class PublishedTest {
  private static final long SEED = Long.getLong("talma.seed", System.nanoTime());
  private static final Published VALUES = new Published(3, Map.of("k", "v", "ü", ""));

  private static Published decode(byte... bytes) throws IOException {
    return Published.decode(ByteBuffer.wrap(bytes));
  }

  @Test
  void valuesComeBackEqual() throws IOException {
    assertEquals(VALUES, decode(VALUES.encode()));
    assertThrows(IOException.class, () -> decode());
    assertThrows(IOException.class, () -> decode((byte) 1));
  }

  @Test
  void brokenBytesGiveOnlyIoException() {
    System.out.println("PublishedTest: -Dtalma.seed=" + SEED);
    RandomGenerator random = RandomGeneratorFactory.of("L64X128MixRandom").create(SEED);
    byte[] good = VALUES.encode();
    for (int i = 0; i < 100_000; i++) {
      byte[] bytes = Arrays.copyOf(good, random.nextInt(good.length * 2));
      for (int n = random.nextInt(4); n > 0 && bytes.length > 0; n--) {
        bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      }
      try {
        byte[] _ = decode(bytes).encode();
      } catch (IOException e) {
        // this exception is allowed
      }
    }
  }
}
