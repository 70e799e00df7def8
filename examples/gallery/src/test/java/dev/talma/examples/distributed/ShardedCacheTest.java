package dev.talma.examples.distributed;

import static dev.talma.examples.distributed.ShardedCache.MAX_SIZE;
import static dev.talma.examples.distributed.ShardedCache.SHARD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.examples.distributed.ShardedCache.Shard;
import dev.talma.examples.distributed.ShardedCache.Stats;
import dev.talma.testkit.TestActors;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.junit.OnVirtualTime;
import dev.talma.testkit.junit.TalmaExtension;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TalmaExtension.class)
@OnVirtualTime
class ShardedCacheTest {
  @Test
  void badEntriesCostAMovingShardNoValue(TestSystem system) {
    var shard = system.actor(TestActors.moving(SHARD), "shard-0");
    shard.ask(new Shard.Put("ada", "profile"));
    assertThrows(NullPointerException.class, () -> shard.ask(new Shard.Put("bob", null)));
    assertThrows(NullPointerException.class, () -> shard.ask(new Shard.Put(null, "profile")));
    assertThrows(
        IllegalArgumentException.class,
        () -> shard.ask(new Shard.Put("bob", "x".repeat(MAX_SIZE))));

    assertEquals(Optional.of("profile"), shard.ask(new Shard.Get("ada")));
    assertEquals(Optional.empty(), shard.ask(new Shard.Get("bob")));
    assertEquals(new Stats(system.name(), 1, 1, 1), shard.ask(new Shard.GetStats()));
  }

  @Test
  void fullShardEvictsTheEntryWithTheOldestWrite(TestSystem system) {
    var shard = system.actor(TestActors.moving(SHARD), "shard-0");
    String half = "x".repeat(MAX_SIZE / 2 - 1);
    List.of("a", "b", "a", "c").forEach(key -> shard.send(new Shard.Put(key, half)));
    assertEquals(2, shard.ask(new Shard.GetStats()).entries());
    assertFalse(shard.ask(new Shard.Get("b")).isPresent());
  }
}
