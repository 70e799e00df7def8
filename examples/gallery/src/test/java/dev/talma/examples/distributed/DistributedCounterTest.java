package dev.talma.examples.distributed;

import static dev.talma.examples.distributed.DistributedCounter.COUNTER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.AskException;
import dev.talma.examples.distributed.DistributedCounter.Counter;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.TestActors;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.junit.OnVirtualTime;
import dev.talma.testkit.junit.TalmaExtension;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TalmaExtension.class)
@OnVirtualTime
class DistributedCounterTest {
  @Test
  void counterKeepsItsCountThroughMovesAndAnOverflow(TestSystem system) {
    var counter = system.actor(TestActors.moving(COUNTER), "visits");
    assertEquals(0, counter.ask(new Counter.Get()).count());
    counter.send(new Counter.Increment(5));
    assertThrows(AskException.class, () -> counter.ask(new Counter.Increment(Integer.MAX_VALUE)));
    system.crashes().expect(ArithmeticException.class);
    assertEquals(8, counter.ask(new Counter.Increment(3)).count());
  }

  @Test
  void durableCounterStoresItsBacklogAtAShutdown() {
    var store = new MemoryStore();
    var type = COUNTER.durable();
    try (var first = TestSystem.create("first", t -> t.withSystem(s -> s.withStore(store)))) {
      var counter = first.actor(type, "visits");
      IntStream.range(0, 100).forEach(_ -> counter.send(new Counter.Increment(1)));
    }
    try (var second = TestSystem.create("second", t -> t.withSystem(s -> s.withStore(store)))) {
      assertEquals(100, second.actor(type, "visits").ask(new Counter.Get()).count());
    }
  }
}
