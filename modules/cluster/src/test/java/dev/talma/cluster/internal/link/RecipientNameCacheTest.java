package dev.talma.cluster.internal.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.codec.format.types.ByteInput;
import dev.talma.codec.format.types.ByteOutput;
import dev.talma.codec.format.types.MalformedException;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Tests that a cached name equals the name in the input.
class RecipientNameCacheTest {
  private final RecipientNameCache names = new RecipientNameCache();

  private static byte[] written(RemoteTarget.Named name, int then) {
    ByteOutput out = new ByteOutput(10_000);
    out.raw(name.bytes());
    out.u8(then);
    return out.toBytes();
  }

  @Test
  void the_same_bytes_give_the_same_name() {
    byte[] bytes = written(new RemoteTarget.Named("type", "a"), 7);
    ByteInput first = ByteInput.of(bytes);
    RemoteTarget.Named read = names.read(first);
    assertEquals(7, first.u8());
    ByteInput second = ByteInput.of(bytes);
    assertSame(read, names.read(second));
    assertEquals(7, second.u8());
  }

  @Test
  void many_names_that_take_turns_are_all_read_as_they_were_written() {
    long seed = Long.getLong("talma.seed", System.nanoTime());
    System.out.println("-Dtalma.seed=" + seed);
    Random random = new Random(seed);
    for (int i = 0; i < 20_000; i++) {
      RemoteTarget.Named name =
          new RemoteTarget.Named("t" + random.nextInt(3), "näme-\uD83D-" + random.nextInt(300));
      ByteInput in = ByteInput.of(written(name, i & 0xff));
      assertEquals(name, names.read(in));
      assertEquals(i & 0xff, in.u8());
      assertEquals(0, in.remaining());
    }
  }

  @Test
  void the_beginning_of_a_name_is_refused() {
    byte[] bytes = new RemoteTarget.Named("type", "some-name").bytes();
    assertEquals("some-name", names.read(ByteInput.of(bytes)).name());
    for (int length = 0; length < bytes.length; length++) {
      ByteInput in = ByteInput.of(java.util.Arrays.copyOf(bytes, length));
      assertThrows(MalformedException.class, () -> names.read(in));
    }
  }
}
