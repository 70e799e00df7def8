package dev.talma.examples.distributed;

import static dev.talma.examples.distributed.ShardedCache.SHARD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.examples.distributed.ShardedCache.Shard;
import dev.talma.examples.distributed.ShardedCache.Stats;
import dev.talma.testkit.TestActors;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.junit.OnVirtualTime;
import dev.talma.testkit.junit.TalmaExtension;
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

    assertEquals(Optional.of("profile"), shard.ask(new Shard.Get("ada")));
    assertEquals(Optional.empty(), shard.ask(new Shard.Get("bob")));
    assertEquals(new Stats(system.name(), 1, 1, 1), shard.ask(new Shard.GetStats()));
  }
}
